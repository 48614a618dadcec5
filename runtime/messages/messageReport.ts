import { dataLength } from "ethers";
import type { NextStep } from "../../protocol/api/messageDiagnosis";
import { encodeMessage } from "../../protocol/crosschain/message";
import { adviceFor, type Advice, type CommandWords } from "../../sdk/bridge/diagnosis/adviceFor";
import type { MessageDiagnosis } from "../../sdk/bridge/diagnosis/diagnoseMessage";
import { oneLine } from "../../sdk/printable";
import { withoutCredentials } from "../secretUrl";
import { describeCause } from "./describeCause";
import type { Examination } from "./examineMessage";

/** The size in bytes up to which a command contains the whole message, so that it needs no access to the source. */
const MAX_INLINE_BYTES = 512;

/** A diagnosis as a command prints it with `--json`. */
export interface MessageReport extends Omit<MessageDiagnosis, "next"> {
  readonly silentPeers: readonly string[];
  /** `command` is absent if no command can help. */
  readonly next: NextStep & Advice;
}

/** Returns the encoded message, unless it is long and a retry can find it by its transaction. */
function inlined({ sending }: Examination): string | undefined {
  if (sending === undefined) return undefined;
  const packed = encodeMessage(sending.message);
  return dataLength(packed) <= MAX_INLINE_BYTES || sending.transaction === undefined ? packed : undefined;
}

/** Adds the next command to a diagnosis. */
export function reportOf(examination: Examination, words: CommandWords): MessageReport {
  const { diagnosis } = examination;
  const silentPeers = examination.silentPeers.map(withoutCredentials).toSorted();
  const advice = adviceFor({ ...examination, packed: inlined(examination) }, words);
  return { ...diagnosis, silentPeers, next: { ...diagnosis.next, ...advice } };
}

/** Formats a line of a report, with its label in a column. */
export const reportLine = (label: string, text: string): string => `${label.padEnd(11)} ${oneLine(text)}`;

/** Returns the lines of a report. The last one is the next command, if there is one. */
export function describeReport(report: MessageReport): readonly string[] {
  const { status, cause, failure, acknowledgment, silentPeers, next } = report;
  const lines = [reportLine("status", status), reportLine("cause", describeCause(cause))];
  if (failure !== undefined && failure.code !== cause.code) {
    lines.push(reportLine("would fail", describeCause(failure)));
  }
  if (acknowledgment !== undefined) {
    lines.push(reportLine("refund", `A refund needs the acknowledgment. ${describeCause(acknowledgment)}`));
  }
  if (silentPeers.length > 0) lines.push(reportLine("no response", silentPeers.join(", ")));
  lines.push(reportLine("next", next.text));
  return next.command === undefined ? lines : [...lines, `  ${oneLine(next.command)}`];
}
