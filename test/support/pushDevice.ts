import { createDecipheriv, createECDH, hkdfSync, randomBytes, randomUUID } from "node:crypto";
import type { PushTarget } from "../../protocol/api/push";

/** A browser's side of Web Push. It decrypts as RFC 8291 describes, independently of the library that encrypts. */
export class PushDevice {
  private readonly key = createECDH("prime256v1");
  private readonly auth = randomBytes(16);
  readonly target: PushTarget = {
    endpoint: `https://fcm.googleapis.com/fcm/send/${randomUUID()}`,
    keys: { p256dh: this.key.generateKeys("base64url"), auth: this.auth.toString("base64url") },
  };

  decrypt(body: Buffer): string {
    const derive = (secret: Uint8Array, salt: Uint8Array, info: Uint8Array | string, length: number): Buffer =>
      Buffer.from(hkdfSync("sha256", secret, salt, info, length));
    // The header has a salt of 16 bytes, the record size, the key's length and the sender's key of 65 bytes.
    const salt = body.subarray(0, 16);
    const senderKey = body.subarray(21, 86);
    const record = body.subarray(86);
    const info = Buffer.concat([Buffer.from("WebPush: info\0"), this.key.getPublicKey(), senderKey]);
    const secret = derive(this.key.computeSecret(senderKey), this.auth, info, 32);
    const contentKey = derive(secret, salt, "Content-Encoding: aes128gcm\0", 16);
    const decipher = createDecipheriv("aes-128-gcm", contentKey, derive(secret, salt, "Content-Encoding: nonce\0", 12));
    decipher.setAuthTag(record.subarray(-16));
    const padded = Buffer.concat([decipher.update(record.subarray(0, -16)), decipher.final()]);
    return padded.subarray(0, padded.lastIndexOf(2)).toString();
  }
}
