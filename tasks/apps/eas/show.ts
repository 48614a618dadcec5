import { task } from "hardhat/config";
import {
  appliesFrom,
  isInForce,
  stepsOf,
  type Branch,
  type EasAttestation,
} from "../../../protocol/apps/eas/attestations";
import type { Examined, EasReader } from "../../../sdk/eas/easReader";
import { formatTime } from "../../explain";
import { hashAt } from "../../inputFile";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withSessionParams, type CommonArgs } from "../../taskParams";
import { openEas, requireAttestation } from "./openEas";

type ShowArgs = CommonArgs & Record<"uid", string> & Partial<Record<"file" | "site", string>>;

withSessionParams(
  task("eas:show", "Prints an attestation or its trace from the chain, and optionally verifies a file against it"),
)
  .addParam("uid", "UID of an attestation or a consent")
  .addOptionalParam(
    "file",
    "Path of a file to verify. Fails unless a printed attestation is in force and has this file's hash",
  )
  .addOptionalParam("site", "URL of a site whose indexer is used to find later steps, forks and consents")
  .setAction(async (args: ShowArgs, hre): Promise<Examined> => {
    const session = await openSession(hre, args);
    const reader = await openEas(session, args.site);
    const found = await reader.examine((await requireAttestation(reader, "uid", args.uid)).uid);
    if (typeof found === "string") {
      throw new TaskError(
        "This attestation is invalid: its author was not authorized to write it, or it does not match the " +
          "attestation that it refers to.",
      );
    }
    if (found.isWithheld) {
      throw new TaskError(
        "This attestation is not shown, because no consent from its subject was found. Pass the UID of the " +
          "consent, or add --site.",
      );
    }
    const shown = found.trace ?? { steps: [found.attestation, ...found.consents], forks: [] };
    for (const line of await linesOf(reader, shown)) session.say(line);
    if (found.trace && found.listing !== "whole") {
      session.say(
        `Later steps and forks may be missing: ${args.site ? `the site's list is ${found.listing}` : "add --site"}`,
      );
    } else if (found.trace) session.say("The site reports no other steps or forks. This was not verified on chain.");
    if (args.file === undefined) return found;
    const hash = hashAt("file", args.file);
    const match = stepsOf(shown).find(({ document }) => document === hash);
    if (match === undefined) {
      throw new TaskError(`--file ${args.file}: none of these attestations has the file's hash ${hash}.`);
    }
    if (!isInForce(match, reader.source.now)) {
      throw new TaskError(`--file ${args.file}: the attestation for this file is revoked or expired.`);
    }
    session.say(`${args.file} is the file of ${match.uid}, by ${match.writer}`);
    return found;
  });

async function linesOf(reader: EasReader, { steps, forks }: Branch): Promise<readonly string[]> {
  const lines: string[] = [];
  for (const step of steps) lines.push(...formatAttestation(step, await reader.isCertified(step.writer)));
  for (const [at, fork] of forks.entries()) {
    lines.push(
      `FORK, branch ${at + 1} of ${forks.length}:`,
      ...(await linesOf(reader, fork)).map((line) => `| ${line}`),
    );
  }
  return lines;
}

function formatAttestation(attestation: EasAttestation, isCertified: boolean): readonly string[] {
  const { uid, kind, writer, lot, text, subject, document, time, expires, revoked } = attestation;
  const times = { written: time, applies: kind === "notice" ? appliesFrom(attestation) : undefined, expires, revoked };
  const fields = [
    ...Object.entries({ lot, text, [kind === "trace" ? "next" : "about"]: subject, document }),
    ...Object.entries(times).map(([name, value]) => [name, value && formatTime(BigInt(value))]),
  ];
  return [
    `${kind} ${uid} by ${writer} (${isCertified ? "certified" : "no certificate"})`,
    ...fields.flatMap(([name, value]) => (value ? [`  ${name}: ${value}`] : [])),
  ];
}
