import { writeFile } from "node:fs/promises";
import { hexlify, randomBytes, sha256 } from "ethers";
import { task } from "hardhat/config";
import { SCHEMAS, encodeRevoke, needsConsent } from "../../protocol/eas/attestations";
import { SALTED_ENDING, salted, unsalted } from "../../protocol/eas/saltedFile";
import { parseTime, fileAt } from "../parseValues";
import { openSession } from "../session";
import { TaskError } from "../taskError";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { openEas, requireAttestation, write } from "./openEas";

type Args<Name extends string> = CommonArgs & Record<Name, string> & { readonly until?: string };

const UNTIL = "Unix seconds, or a time such as 2027-01-31T12:00:00Z; default: until it is revoked";
const expiryOf = ({ until }: Args<never>) => (until === undefined ? undefined : Number(parseTime("until", until)));

/** Returns the path of a file's salted copy, which is saved before its hash is sent: a lost salt cannot be found again. */
async function saltedCopy(path: string): Promise<string> {
  const [content, copy] = [await fileAt("file", path), path + SALTED_ENDING];
  if (unsalted(content) !== undefined) return path;
  await writeFile(copy, salted(content, hexlify(randomBytes(32))), { flag: "wx", mode: 0o600 }).catch(
    (cause: unknown) => {
      throw new TaskError(`${copy} cannot be created. If it exists, give it as --file, or move it away`, cause);
    },
  );
  return copy;
}

for (const [kind, description] of [
  ["credit", "a credit record"],
  ["identity", "an identity check"],
] as const) {
  withCommonParams(task(`eas:${kind}`, `Writes ${description}, which is shown once its subject consents`))
    .addParam("subject", "The account that it is about")
    .addParam("file", `The document; a copy with a salt is saved as <file>${SALTED_ENDING}, for the subject`)
    .addOptionalParam("until", UNTIL)
    .setAction(async (args: Args<"subject" | "file">, hre): Promise<string> => {
      const session = await openSession(hre, args);
      const [reader, subject] = [await openEas(session), await session.account("subject", args.subject)];
      const [expires, copy] = [expiryOf(args), await saltedCopy(args.file)];
      const what = `Write ${description} about ${subject}, who needs ${copy}. Both accounts and the kind are public`;
      return write(session, reader, what, { kind, subject, expires, document: sha256(await fileAt("file", copy)) });
    });
}

withCommonParams(task("eas:consent", "Lets sites show a credit or identity record about the sender"))
  .addParam("uid", "The record's id")
  .addParam("file", "Its salted file; `tail -n +2` prints the original")
  .addOptionalParam("until", UNTIL)
  .setAction(async (args: Args<"uid" | "file">, hre): Promise<string> => {
    const session = await openSession(hre, args);
    const [reader, { address }] = [await openEas(session), await session.signer()];
    const { uid, kind, subject, document, writer } = await requireAttestation(reader, "uid", args.uid);
    if (!needsConsent(kind) || subject !== address.toLowerCase())
      throw new TaskError(`--uid ${uid}: this is no credit or identity record about ${address}`);
    if (sha256(await fileAt("file", args.file)) !== document)
      throw new TaskError(`--file ${args.file}: not this record's file. Ask ${writer} for the salted one`);
    const content = { kind: "consent", refersTo: uid, document, expires: expiryOf(args) } as const;
    return write(session, reader, `Let everybody see the ${kind} record of ${writer}`, content);
  });

withCommonParams(task("eas:revoke", "Revokes one's own consent, credit record or identity check"))
  .addParam("uid", "Its id")
  .setAction(async (args: Args<"uid">, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const [reader, { address }] = [await openEas(session), await session.signer()];
    const { uid, kind, writer, revoked } = await requireAttestation(reader, "uid", args.uid);
    if (!SCHEMAS[kind].isRevocable) throw new TaskError(`a ${kind} cannot be revoked: publish a correction`);
    if (writer !== address.toLowerCase())
      throw new TaskError(`only ${writer} can revoke this. To hide a record about you, give your consent's id`);
    if (revoked !== undefined) return session.say("It is revoked already");
    await submit(session, `Revoke the ${kind} record ${uid}`, {
      to: reader.source.eas,
      data: encodeRevoke([{ kind, uid }]),
    });
  });
