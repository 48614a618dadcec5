import { X509Certificate, generateKeyPairSync, sign } from "node:crypto";

/** A reserved name that the certificate covers besides 127.0.0.1. Only a test's own proxy can resolve it. */
export const PROXIED_HOST = "server.test";

const TAG = { integer: 0x02, bits: 0x03, octets: 0x04, oid: 0x06, text: 0x0c, time: 0x17, sequence: 0x30, set: 0x31 };
/** The tags of the optional fields of a certificate, and of the kinds of alternative names (RFC 5280). */
const FIELD = { version: 0xa0, extensions: 0xa3, dnsName: 0x82, ipAddress: 0x87 };
const OID = { ed25519: "2b6570", commonName: "550403", alternativeNames: "551d11" };

/** Encodes a DER value of up to 255 bytes. */
function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const length = content.length < 0x80 ? [content.length] : [0x81, content.length];
  return Buffer.concat([Buffer.of(tag, ...length), content]);
}

const sequence = (...parts: readonly Buffer[]): Buffer => der(TAG.sequence, ...parts);
const oid = (hex: string): Buffer => der(TAG.oid, Buffer.from(hex, "hex"));

/** Creates a self-signed certificate and its private key as PEM texts. Node.js has no function for this. */
export function selfSignedCertificate(): { readonly cert: string; readonly key: string } {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const algorithm = sequence(oid(OID.ed25519));
  const name = sequence(der(TAG.set, sequence(oid(OID.commonName), der(TAG.text, Buffer.from("test")))));
  const hosts = sequence(der(FIELD.dnsName, Buffer.from(PROXIED_HOST)), der(FIELD.ipAddress, Buffer.of(127, 0, 0, 1)));
  const signed = sequence(
    der(FIELD.version, der(TAG.integer, Buffer.of(2))),
    der(TAG.integer, Buffer.of(1)),
    algorithm,
    name,
    sequence(der(TAG.time, Buffer.from("000101000000Z")), der(TAG.time, Buffer.from("491231235959Z"))),
    name,
    publicKey.export({ type: "spki", format: "der" }),
    der(FIELD.extensions, sequence(sequence(oid(OID.alternativeNames), der(TAG.octets, hosts)))),
  );
  const signature = der(TAG.bits, Buffer.of(0), sign(null, signed, privateKey));
  return {
    cert: new X509Certificate(sequence(signed, algorithm, signature)).toString(),
    key: privateKey.export({ type: "pkcs8", format: "pem" }).toString(),
  };
}
