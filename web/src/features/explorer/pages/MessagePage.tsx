import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Diagnosis } from "../../../../../protocol/api/indexedDiagnosis";
import type { WholeMessage } from "../../../../../protocol/api/indexerApi";
import { loadErrorTranslations } from "../../../chain/explain";
import { Lazy } from "../../../ui/Lazy";
import { readyNetwork } from "../../../chain/networkState";
import { MINUTE_MS, SOON_MS, useApi, useCachedQuery } from "../../../chain/queries";
import { explainDiagnosis } from "../explainDiagnosis";
import { amountOf, nativeTokenOn } from "../format";
import { itemsText } from "../itemsText";
import { itemTransferOf } from "../itemTransfer";
import type { Remedy } from "../Help";
import { useKnown } from "../known";
import { nextCommand } from "../nextCommand";
import { STATUS_LABELS } from "./MessagesPage";
import { Address, At, Status, Details, NotKnown, Read, Staleness, type WithId } from "../parts";
import { Section, Title } from "../../../ui/parts";
import { Proof } from "../proof/ProofCard";
import { Signers, Timeline } from "../Timeline";
import { momentText } from "../../../ui/text";
import { rich, t } from "../../../ui/language";

/**
 * Returns the polling interval for a message. Polling is fast until the message is acknowledged, because no event is
 * emitted when it is first seen or signed.
 */
const whileOpen = (message: WholeMessage | undefined): number => (message?.acknowledged ? MINUTE_MS : SOON_MS);

const REMEDIES: Readonly<Record<Remedy, string>> = {
  deliver: t("Deliver manually"),
  acknowledge: t("Relay acknowledgment"),
  topUp: t("Increase fee"),
  retry: t("Retry message"),
  reclaim: t("Reclaim tokens"),
};

const help = () => import("../Help").then(({ Help }) => Help);
const worker = () => new Worker(new URL("../proof/message.worker.ts", import.meta.url), { type: "module" });

interface MessageProps {
  readonly message: WholeMessage;
  readonly diagnosis: Diagnosis | undefined;
}

export const MessagePage = ({ id }: WithId) => (
  <Read<WholeMessage> path={`/messages/${id}`} what={t("message")} everyMs={whileOpen}>
    {(message) => (message.id === id ? <Message key={id} message={message} /> : <NotKnown what={t("message")} />)}
  </Read>
);

function Message({ message }: Pick<MessageProps, "message">) {
  const { nameOf, tokenOf } = useKnown();
  const { id, source, target, status, transfer, sender, acknowledged } = message;
  const query = useApi<Diagnosis>(`/messages/${id}/diagnosis`, () => whileOpen(message));
  // The message and its diagnosis are fetched separately, so ignore a waiting reason for a different stage.
  const leg = acknowledged ? undefined : message.delivered ? "result" : "message";
  const diagnosis = query.value && {
    ...query.value,
    waiting: query.value.waiting?.leg === leg ? query.value.waiting : undefined,
  };
  return (
    <>
      <Title
        text={t("Message {seq} from {chain} to {chain2}", {
          seq: message.seq,
          chain: nameOf(source),
          chain2: nameOf(target),
        })}
        id={id}
      />
      <p class="lead">
        <Status word={status} text={STATUS_LABELS[status]} /> <BridgedAmount message={message} />
        {transfer &&
          rich("{strong} from {address} to {address2}", {
            strong: <strong>{amountOf(transfer.amount, tokenOf(source, sender))}</strong>,
            address: <Address id={transfer.from} />,
            address2: <Address id={transfer.to} />,
          })}
      </p>
      <div class="two">
        <Progress message={message} diagnosis={diagnosis} />
        <div>
          <Waiting message={message} diagnosis={diagnosis} />
          <Staleness of={query} />
          {status !== "seen" && (
            <Proof label={t("Verify")} worker={worker} subject={message} proven={t("Verified by your browser.")}>
              {t(
                "Your browser checks this message against both chains’ storage, its signatures, and the votes of BSC’s validators.",
              )}
            </Proof>
          )}
        </div>
      </div>
      <Content {...message} />
      {diagnosis?.signed && (
        <Section title={t("Signers")}>
          <Signers
            members={diagnosis.signed.members}
            signers={diagnosis.signed.signatures.map(({ signer }) => signer)}
          />
        </Section>
      )}
    </>
  );
}

function Content(message: WholeMessage) {
  const { sender, source, target, status, deadline } = message;
  return (
    <Section title={t("Content")}>
      <Details
        of={{
          [t("Sender")]: <Address id={sender} chainId={source} />,
          [t("Recipient")]: <Address id={message.recipient} chainId={target} />,
          [t("Fee")]: status !== "seen" && amountOf(message.fee, nativeTokenOn(source)),
          [t("Gas limit")]: message.gasLimit.toLocaleString("en"),
          [t("Deadline")]: deadline === 0 ? t("none") : momentText(deadline),
          [t("If it fails")]: message.reclaimable
            ? t("the failure is final, and the sender can reclaim")
            : t("anyone can retry it"),
          [t("Payload")]: <code>{message.payload}</code>,
        }}
      />
    </Section>
  );
}

function Progress({
  message: { status, sent, finalAt, delivered, acknowledged, retried, reclaimed, fee, source },
  diagnosis,
}: MessageProps) {
  const signed = diagnosis?.signed;
  const hasQuorum = signed !== undefined && 3 * signed.signatures.length >= 2 * signed.members.length;
  const result = delivered ?? acknowledged;
  return (
    <Timeline
      steps={[
        { name: t("Sent"), isDone: true, time: sent.time, text: <At place={sent} /> },
        {
          name: t("Final"),
          isDone: status !== "seen",
          text: finalAt !== undefined && t("within {finalAt} s", { finalAt: finalAt - sent.time + 1 }),
        },
        {
          name: t("Signed"),
          isDone: hasQuorum || result !== undefined,
          text:
            signed &&
            t("by {signatures} of {members}, in epoch {epoch}", {
              signatures: signed.signatures.length,
              members: signed.members.length,
              epoch: signed.header.epoch,
            }),
        },
        {
          name: result && status !== "executed" ? t("Delivered, but failed") : t("Delivered"),
          isDone: result !== undefined,
          isTall: true,
          time: delivered?.time,
          text: delivered && (
            <>
              <At place={delivered} />
              <br />
              {rich("delivered by {address}", { address: <Address id={delivered.payout} /> })}
            </>
          ),
        },
        {
          name: t("Acknowledged"),
          isDone: acknowledged !== undefined,
          isTall: true,
          time: acknowledged?.time,
          text: acknowledged && (
            <>
              <At place={acknowledged} />
              <br />
              {t("the deliverer earned {amount}", { amount: amountOf(fee, nativeTokenOn(source)) })}
            </>
          ),
        },
        ...Object.entries({ [t("Retried")]: retried, [t("Reclaimed")]: reclaimed }).flatMap(([name, place]) =>
          place ? [{ name, isDone: true, time: place.time, text: <At place={place} /> }] : [],
        ),
      ]}
    />
  );
}

function BridgedAmount({ message }: Pick<MessageProps, "message">) {
  const item = itemTransferOf(message);
  if (item === undefined) return null;
  return rich("{strong} from {address} to {address2}", {
    strong: <a href={`/explorer/items/${item.id}`}>{itemsText(item.amount, item.id)}</a>,
    address: <Address id={item.from} />,
    address2: <Address id={item.to} />,
  });
}

function remediesOf({ message, diagnosis }: MessageProps): Remedy[] {
  const { status, reclaimable, transfer = itemTransferOf(message), acknowledged } = message;
  const { leg, reason } = diagnosis?.waiting ?? {};
  const isPaused = diagnosis?.cause?.code === "LANE_PAUSED";
  const possible: Record<Remedy, boolean> = {
    reclaim: status === "failed" && transfer !== undefined && acknowledged !== undefined,
    retry: status === "failed" && !reclaimable && diagnosis?.isExpired !== true && !isPaused,
    topUp: status === "sent",
    deliver: reason === "AWAITING_DELIVERY" && leg === "message",
    acknowledge: reason === "AWAITING_DELIVERY" && leg === "result",
  };
  return (Object.keys(possible) as Remedy[]).filter((remedy) => possible[remedy]);
}

const isComplete = ({ acknowledged, status }: WholeMessage): boolean =>
  acknowledged !== undefined && status !== "failed";

function headingOf(message: WholeMessage): string {
  if (isComplete(message)) return t("Complete");
  if (message.status === "failed") return t("Why it failed");
  return message.delivered ? t("Waiting for acknowledgment") : t("Why it is pending");
}

/**
 * Explains why a message is pending or has failed, and offers remedies. Once it is shown, the card stays and its
 * explanation never shrinks, so that the message's progress does not pull up the content below it.
 */
function Waiting({ message, diagnosis }: MessageProps) {
  const { nameOf } = useKnown();
  const reasons = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    reasons.current?.style.setProperty("min-height", `${reasons.current.offsetHeight}px`);
  });
  const chosen = useSignal<Remedy | undefined>(undefined);
  const isDone = isComplete(message);
  // The diagnosis of a complete message may still describe an earlier stage.
  const current = isDone ? undefined : diagnosis;
  const remedies = remediesOf({ message, diagnosis });
  const remedy = remedies.find((each) => each === chosen.value);
  const hasFailed = message.status === "failed";
  const isReverted = current?.failure?.code === "REVERTED";
  // The page renders again when the query ends, and then shows the error's meaning in the user's language.
  useCachedQuery(`error translations ${isReverted}`, async () => isReverted && loadErrorTranslations());
  if (isDone && reasons.current === null) return null;
  return (
    <div class={isDone ? "card" : "card waiting"}>
      <Section title={headingOf(message)}>
        <div ref={reasons} class="reasons" aria-live="polite">
          {isDone && <p>{t("The message has been acknowledged, and needs no further action.")}</p>}
          {!isDone && diagnosis === undefined && <p class="muted">{t("Checking with the signers…")}</p>}
          {current &&
            explainDiagnosis(current, hasFailed, nameOf).map(({ text, quote, addresses, messageId }) => (
              <p key={text}>
                {text} {quote !== undefined && <bdi>{quote}</bdi>}
                {addresses?.map((address) => [<Address key={address} id={address} />, " "])}
                {messageId !== undefined && <a href={`/explorer/messages/${messageId}`}>{t("Open that message")}</a>}
              </p>
            ))}
          {(message.transfer ?? itemTransferOf(message)) && (hasFailed || current?.failure !== undefined) && (
            <p>{t("The tokens are safe. Once the acknowledgment is relayed, they can be reclaimed for the sender.")}</p>
          )}
        </div>
        <div class="actions">
          {remedies.map((each) => (
            <button
              key={each}
              aria-expanded={each === remedy}
              onClick={() => {
                chosen.value = each === remedy ? undefined : each;
              }}
            >
              {REMEDIES[each]}
            </button>
          ))}
        </div>
        {remedy && <Lazy key={remedy} load={help} props={{ remedy, message }} />}
        <NextCommand message={message} diagnosis={current} />
      </Section>
    </div>
  );
}

/** It is folded and always present, so that a new diagnosis moves nothing on the page. */
function NextCommand({ message, diagnosis }: MessageProps) {
  const home = readyNetwork()?.chainId;
  const homeChainId = home === undefined ? undefined : BigInt(home);
  const refund = message.transfer === undefined ? itemTransferOf(message) && "items" : "tokens";
  const command = diagnosis && nextCommand(message, diagnosis, { refund, homeChainId });
  return (
    <details class="formula">
      <summary>{t("Next command")}</summary>
      <p>{command === undefined ? t("There is no command to run now.") : <code>{command}</code>}</p>
    </details>
  );
}
