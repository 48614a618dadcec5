import { task } from "hardhat/config";
import { SCHEMAS, encodeRevoke, needsConsent } from "../../../protocol/apps/eas/attestations";
import { SALTED_ENDING } from "../../../protocol/apps/eas/saltedFile";
import { hashAt } from "../../inputFile";
import { parseTime } from "../../parseValues";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { submit } from "../../transactions/submit";
import { openEas, requireAttestation, write } from "./openEas";
import { finishSaltedCopy, saveSaltedCopy } from "./saltedCopy";

type Args<Name extends string> = CommonArgs & Record<Name, string> & { readonly until?: string };

const UNTIL = "Expiry, as Unix seconds or a time such as 2027-01-31T12:00:00Z (default: valid until revoked)";
const expiryOf = ({ until }: Args<never>) => (until === undefined ? undefined : Number(parseTime("until", until)));

for (const [kind, description] of [
  ["credit", "a credit record"],
  ["identity", "an identity check"],
] as const) {
  withCommonParams(
    task(`eas:${kind}`, `Attests to ${description}, which sites show only after its subject consents`),
    "uid",
  )
    .addParam("subject", "Account that the attestation is about")
    .addParam(
      "file",
      `Path of the document. A salted copy is saved as <file>${SALTED_ENDING}, which you give to the subject`,
    )
    .addOptionalParam("until", UNTIL)
    .setAction(async (args: Args<"subject" | "file">, hre): Promise<string> => {
      const session = await openSession(hre, args);
      const reader = await openEas(session);
      const subject = await session.account("subject", args.subject);
      const expires = expiryOf(args);
      const purpose = `${kind} attestation about ${subject} on chain ${session.chainId}`;
      const { path, document } = await session.remember("salted copy", () => saveSaltedCopy(args.file, purpose));
      const what =
        `Attest to ${description} about ${subject}, who will need the file ${path}. Both accounts and the kind ` +
        "of attestation are public";
      const uid = await write(session, reader, what, { kind, subject, expires, document });
      await finishSaltedCopy(args.file);
      return uid;
    });
}

withCommonParams(task("eas:consent", "Allows sites to show a credit or identity attestation about the sender"), "uid")
  .addParam("uid", "UID of the attestation")
  .addParam("file", "Path of the attestation's salted file. `tail -n +2` prints the original document")
  .addOptionalParam("until", UNTIL)
  .setAction(async (args: Args<"uid" | "file">, hre): Promise<string> => {
    const session = await openSession(hre, args);
    const reader = await openEas(session);
    const { address } = await session.signer();
    const { uid, kind, subject, document, writer } = await requireAttestation(reader, "uid", args.uid);
    if (!needsConsent(kind) || subject !== address.toLowerCase()) {
      throw new TaskError(`--uid ${uid}: this is not a credit or identity attestation about ${address}.`);
    }
    if (hashAt("file", args.file) !== document) {
      throw new TaskError(
        `--file ${args.file}: the file does not match the attestation's hash. Ask ${writer} for the salted copy.`,
      );
    }
    const content = { kind: "consent", refersTo: uid, document, expires: expiryOf(args) } as const;
    return write(session, reader, `Allow everyone to see the ${kind} attestation by ${writer}`, content);
  });

withCommonParams(task("eas:revoke", "Revokes a consent, credit record or identity check that the sender wrote"))
  .addParam("uid", "UID of the attestation to revoke")
  .setAction(async (args: Args<"uid">, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const reader = await openEas(session);
    const { address } = await session.signer();
    const { uid, kind, writer, revoked } = await requireAttestation(reader, "uid", args.uid);
    if (!SCHEMAS[kind].isRevocable) {
      throw new TaskError(`A ${kind} attestation cannot be revoked. Publish a correction instead.`);
    }
    if (writer !== address.toLowerCase()) {
      throw new TaskError(
        `Cannot revoke this attestation: only ${writer}, its author, can do that. To hide an ` +
          "attestation about you, pass the UID of your consent instead.",
      );
    }
    if (revoked !== undefined) return session.say("This attestation is already revoked.");
    await submit(session, `Revoke the ${kind} attestation ${uid}`, {
      to: reader.source.eas,
      data: encodeRevoke([{ kind, uid }]),
    });
  });
