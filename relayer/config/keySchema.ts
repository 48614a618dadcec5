import * as z from "zod";
import { parsePrivateKey } from "../../protocol/input/privateKey";
import { addressSetting, textSetting } from "../../runtime/config/values";
import { signerTlsProblem } from "../../runtime/signers/signerTls";
import { signerUrlProblem } from "../../runtime/signers/signerUrl";
import { checkedUrl, milliseconds } from "./valueSchemas";

const keystore = z.strictObject({
  keystore: z
    .string("Expected the path of an encrypted JSON keystore (relayer keys new)")
    .min(1)
    .describe("Path of an encrypted JSON keystore."),
  passwordFile: z.string().min(1).optional().describe("Path of a file with the keystore's password."),
});

const rawKey = z.strictObject({
  privateKey: textSetting(parsePrivateKey, "Expected a private key").describe(
    'A raw key, written as { privateKey: "0x…" }. Only local chains accept it.',
  ),
});

const signerUrl = checkedUrl(signerUrlProblem);

const pemFile = z.string("Expected the path of a PEM file").min(1).optional();

const remoteKey = z
  .strictObject({
    rpc: z
      .union(
        [
          signerUrl,
          z
            .record(z.string().regex(/^[1-9]\d*$/), signerUrl)
            .refine((urls) => Object.keys(urls).length > 0, "Expected at least one URL"),
        ],
        "Expected the remote signer's URL, or one URL per chain ID, such as { 56: <URL>, 204: <URL> }",
      )
      .meta({
        description:
          "URL of a remote signer that holds the key instead of a keystore. A signer signs transactions for one " +
          "chain, so a sender on several chains takes one URL per chain ID, as in { 56: <URL>, 204: <URL> }. See " +
          "docs/guides/operate/remote-signers.md.",
        example: "https://signer.example",
      }),
    address: addressSetting.describe(
      'Address of the key in the remote signer. Write such a key as { rpc: <URL>, address: "0x…" }.',
    ),
    timeoutMs: milliseconds(100, 60_000)
      .default(10_000)
      .describe("Timeout of a request to the remote signer, in milliseconds."),
    tls: z
      .strictObject({
        caFile: pemFile.meta({
          description: "PEM file of a private certificate authority.",
          example: "keys/web3signer.crt",
        }),
        certificateFile: pemFile.meta({ description: "PEM file of a client certificate.", example: "keys/client.crt" }),
        keyFile: pemFile.meta({ description: "PEM file of the client certificate's key.", example: "keys/client.key" }),
      })
      .optional()
      .describe("The certificates for the connection to the remote signer."),
  })
  .superRefine(({ rpc, tls = {} }, context) => {
    const message = signerTlsProblem(typeof rpc === "string" ? [rpc] : Object.values(rpc), tls);
    if (message !== undefined) context.addIssue({ code: "custom", path: ["tls"], message });
  });

/** Schema of a key, which is in a keystore, with a remote signer, or in the file itself. */
export const keySchema = z.union(
  [keystore, remoteKey, rawKey],
  "Expected either keystore (with an optional passwordFile), rpc and address of a remote signer, or privateKey",
);
