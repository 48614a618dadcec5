import { task } from "hardhat/config";
import {
  ATTESTATION_KINDS,
  ATTESTATION_LIMITS,
  SCHEMAS,
  tidyText,
  type AttestationContent,
} from "../../../protocol/apps/eas/attestations";
import type { EasReader } from "../../../sdk/eas/easReader";
import { hashAt } from "../../inputFile";
import { parseTime } from "../../parseValues";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { openEas, requireAttestation, register, write } from "./openEas";

type TraceArgs = CommonArgs & Record<"text", string> & Partial<Record<"lot" | "after" | "next" | "file", string>>;
type NoticeArgs = CommonArgs & Record<"text" | "file", string> & { readonly validFrom?: string };

withCommonParams(
  task("eas:schemas", "Registers any missing Ethereum Attestation Service (EAS) schemas, and prints all schemas"),
).setAction(async (args: CommonArgs, hre): Promise<void> => {
  const session = await openSession(hre, args);
  const reader = await openEas(session);
  for (const kind of ATTESTATION_KINDS) {
    await register(session, reader, kind);
    session.say(`${kind}: ${SCHEMAS[kind].uid} ${SCHEMAS[kind].text}`);
  }
});

withCommonParams(task("eas:trace", "Permanently adds a step to the supply chain trace of a product lot"), "uid")
  .addOptionalParam("lot", "Name of a new lot, to start a trace")
  .addOptionalParam(
    "after",
    "UID of the previous step, which must list the sender as the next writer. A second step after the same " +
      "one forks the trace",
  )
  .addParam("text", "Description of the step")
  .addOptionalParam("next", "Account that can write the next step (default: none, which ends the trace)")
  .addOptionalParam("file", "Path of a supporting document. Only its SHA-256 hash is published")
  .setAction(async (args: TraceArgs, hre): Promise<string> => {
    const { lot, after, next, file } = args;
    if ((lot === undefined) === (after === undefined)) {
      throw new TaskError("Specify either --lot to start a trace or --after to continue one.");
    }
    const session = await openSession(hre, args);
    const reader = await openEas(session);
    const { address } = await session.signer();
    const content: AttestationContent = {
      kind: "trace",
      text: tidyText(args.text),
      ...(after === undefined ? { lot: tidyText(lot ?? "") } : await placeAfter(reader, after, address)),
      subject: next === undefined ? undefined : await session.account("next", next),
      document: file === undefined ? undefined : hashAt("file", file),
    };
    const what = `Write "${content.text}" of the lot ${content.lot}; ${content.subject ?? "nobody"} can write the next step`;
    return write(session, reader, what, content);
  });

async function placeAfter(reader: EasReader, uid: string, sender: string) {
  const previous = await requireAttestation(reader, "after", uid);
  const line = await reader.lineOf(previous);
  if (previous.kind !== "trace" || line === undefined) {
    throw new TaskError(`--after ${uid}: this attestation is not a valid step of a trace.`);
  }
  if (previous.subject !== sender.toLowerCase()) {
    throw new TaskError(
      `--after ${uid}: that step names ${previous.subject ?? "nobody"} as the next writer, not ${sender}.`,
    );
  }
  if (line.length === ATTESTATION_LIMITS.stepsInLine) {
    throw new TaskError(`This trace has reached the maximum of ${line.length} steps. Start a new one with --lot.`);
  }
  return { lot: previous.lot, refersTo: previous.uid };
}

withCommonParams(task("eas:notice", "Publishes a permanent notice as an attestation"), "uid")
  .addParam("text", "Title of the notice")
  .addParam("file", "Path of the document. Only its SHA-256 hash is published")
  .addOptionalParam(
    "validFrom",
    "Time at which the notice takes effect: Unix seconds, or a time such as 2027-01-31T12:00:00Z (default: " +
      "immediately)",
  )
  .setAction(async (args: NoticeArgs, hre): Promise<string> => {
    const session = await openSession(hre, args);
    const text = tidyText(args.text);
    const document = hashAt("file", args.file);
    const validFrom = args.validFrom === undefined ? undefined : Number(parseTime("valid-from", args.validFrom));
    const content = { kind: "notice", text, document, validFrom } as const;
    return write(session, await openEas(session), `Publish the notice "${text}"`, content);
  });
