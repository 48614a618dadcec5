import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { requireNetwork } from "../../../chain/networkState";
import { i18n, rich, t } from "../../../ui/language";
import type { Finding, Trust, Verdict } from "./proof";
import { Section } from "../../../ui/parts";
import type { WorkerMessage } from "./proofWorker";
import { NO_TRUST, loadTrust, saveTrust } from "./trustMemory";

/** Block explorers run by independent companies, keyed by chain ID. */
const PLACES: Readonly<Record<number, readonly string[]>> = {
  56: ["bscscan.com", "bsctrace.com"],
  97: ["testnet.bscscan.com", "testnet.bsctrace.com"],
};

interface ProofProps {
  readonly label: string;
  readonly worker: () => Worker;
  readonly subject: unknown;
  /** The message to show if verification succeeds. */
  readonly proven: string;
  readonly children: ComponentChildren;
}

interface Run {
  /** The JSON of the object being verified, as it was when verification started. */
  readonly of: string;
  readonly findings: readonly Finding[];
  readonly end?: { readonly verdict: Verdict; readonly ms: number; readonly trust: Trust };
}

/** Verifies an object in a web worker, and shows which facts were checked and which had to be trusted. */
export function Proof({ label, worker, subject, proven, children }: ProofProps) {
  const run = useSignal<Run | undefined>(undefined);
  const running = useRef<Worker | undefined>(undefined);
  useEffect(() => () => running.current?.terminate(), []);
  const start = (trust: Trust): void => {
    running.current?.terminate();
    const began = performance.now();
    const thread = worker();
    running.current = thread;
    let state: Run = { of: JSON.stringify(subject), findings: [] };
    run.value = state;
    const lasting = () => state.findings.filter(({ kind }) => kind !== "progress");
    const finish = (verdict: Verdict, reached = trust): void => {
      thread.terminate();
      run.value = {
        ...state,
        findings: lasting(),
        end: { verdict, ms: Math.round(performance.now() - began), trust: reached },
      };
    };
    thread.onerror = () => finish({ kind: "unavailable", text: t("The verification code failed to load.") });
    thread.onmessage = ({ data }: MessageEvent<WorkerMessage>) => {
      if ("finding" in data) {
        state = { ...state, findings: [...lasting(), data.finding] };
        run.value = state;
        return;
      }
      if (["true", "consistent"].includes(data.verdict.kind)) saveTrust(data.trust);
      finish(data.verdict, data.trust);
    };
    const { chainId, rollup, onchain } = requireNetwork();
    thread.postMessage({
      subject,
      trust,
      language: [i18n.locale, i18n.messages],
      site: { chainId, rollup, chains: onchain?.chains ?? [] },
    });
  };
  /** Verifies again, after the user has confirmed the validator set's block hash against independent sources. */
  const compared = (chainId: number): void => {
    const trust = run.value?.end?.trust;
    const set = trust?.validators[chainId];
    if (trust && set) start({ ...trust, validators: { ...trust.validators, [chainId]: { ...set, isCompared: true } } });
  };
  const { of, findings = [], end } = run.value ?? {};
  const isStuck =
    end?.verdict.kind === "unavailable" && Object.values(loadTrust()).some((sets) => Object.keys(sets).length > 0);
  return (
    <div class="card">
      <Section title={t("Verify it yourself")}>
        <p>{children}</p>
        <div class="actions">
          <button class="primary" aria-busy={of !== undefined && !end} onClick={() => start(loadTrust())}>
            {label}
          </button>
          {isStuck && (
            <button onClick={() => start(NO_TRUST)}>{t("Trust the server’s validator set and retry")}</button>
          )}
        </div>
        <div role="status">
          {end && (
            <p key={end.ms} class="outcome" data-verdict={end.verdict.kind} data-ms={end.ms}>
              {sentenceOf(end.verdict, t("{proven} It took {ms} s.", { proven, ms: (end.ms / 1_000).toFixed(1) }))}
              {of !== JSON.stringify(subject) &&
                ` ${t("The page has changed since this check, so the result is out of date.")}`}
            </p>
          )}
        </div>
        <Findings findings={findings} compared={end && isOpenToComparison(end.verdict) ? compared : undefined} />
      </Section>
    </div>
  );
}

const isOpenToComparison = (verdict: Verdict): boolean =>
  verdict.kind === "consistent" || (verdict.kind === "false batch" && !verdict.isProven);

function sentenceOf(verdict: Verdict, proven: string): string {
  if (verdict.kind === "true") return proven;
  if (verdict.kind === "consistent") {
    return t(
      "Partly verified: everything is consistent, but it depends on blocks or validators that only the server reported.",
    );
  }
  if (verdict.kind === "false batch") {
    const start = verdict.isProven
      ? t("This batch is invalid")
      : t("According to the server’s chain data, this batch is invalid");
    return t("{start}: segment {segment} does not produce the state that it claims.", {
      start,
      segment: verdict.segment + 1,
    });
  }
  return verdict.kind === "lie"
    ? t("Verification failed. Do not trust this page. {text}", { text: verdict.text })
    : t("Verification could not be completed. {text}", { text: verdict.text });
}

interface Comparing {
  /**
   * Called when the user confirms a chain's block hash. It is undefined if a confirmation would not change the result.
   */
  readonly compared: ((chainId: number) => void) | undefined;
}

function Findings({ findings, compared }: Pick<Run, "findings"> & Comparing) {
  const isReplaced = (one: Finding): boolean =>
    one.kind === "start" && one !== findings.findLast((each) => each.kind === "start" && each.chainId === one.chainId);
  const listOf = (...kinds: Finding["kind"][]) =>
    findings
      .filter((finding) => kinds.includes(finding.kind) && !isReplaced(finding))
      .map((finding) => (
        <li class={finding.kind}>
          {finding.kind === "start" ? <Start {...finding} compared={compared} /> : finding.text}
        </li>
      ));
  if (findings.length === 0) return null;
  return (
    <>
      <ul class="findings">{listOf("checked", "progress")}</ul>
      <h3>{t("Trust assumptions")}</h3>
      <ul class="findings">
        {listOf("start", "trusted")}
        <li>
          {t(
            "This site also supplied the verification code and the contract addresses. Anyone can compare that code with the source.",
          )}
        </li>
      </ul>
    </>
  );
}

function Start({ chainId, name, isRemembered, set, compared }: Extract<Finding, { kind: "start" }> & Comparing) {
  if (set.isCompared) {
    return (
      <>
        {t("Verification starts from a validator set of {name} that follows from a block hash you confirmed.", {
          name,
        })}
      </>
    );
  }
  const places = PLACES[chainId]?.map((host, at) => (
    <>
      {at > 0 && ", "}
      <a href={`https://${host}/block/${set.number}`} target="_blank" rel="noreferrer">
        {host}
      </a>
    </>
  ));
  return (
    <>
      {rich(
        "Verification starts from the validator set of {name} {value}, in block {number}: {code}. Compare this hash with two independent sources: {places}.",
        {
          name,
          value: isRemembered ? t("that the server reported earlier") : t("that the server reports"),
          number: set.number,
          code: <code>{set.hash}</code>,
          places:
            places ??
            rich("ask two nodes for {code}", {
              code: <code>eth_getBlockByNumber("0x{set.number.toString(16)}")</code>,
            }),
        },
      )}{" "}
      {compared && (
        <button class="plain" onClick={() => compared(chainId)}>
          {t("Both hashes match")}
        </button>
      )}
    </>
  );
}
