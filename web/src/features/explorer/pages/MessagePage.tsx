import { useSignal } from "@preact/signals";
import type { Diagnosis, WholeMessage } from "../../../../../protocol/api/indexerApi";
import { Lazy } from "../../../ui/Lazy";
import { MINUTE_MS, SOON_MS, useApi } from "../../../chain/queries";
import { amountOf, nativeTokenOn } from "../format";
import { itemTransferOf } from "../itemTransfer";
import type { Remedy } from "../Help";
import { useKnown } from "../known";
import { STATUS_LABELS } from "./MessagesPage";
import { Address, At, Status, Details, NotKnown, Read, Staleness, type WithId } from "../parts";
import { Section, Title } from "../../../ui/parts";
import { Proof } from "../proof/ProofCard";
import { Signers, Timeline } from "../Timeline";
import { momentText } from "../../../ui/text";
import { rich, t } from "../../../ui/language";

/** No event tells that a message was seen or signed. */
const whileOpen = (message: WholeMessage | undefined): number => (message?.acknowledged ? MINUTE_MS : SOON_MS);

const REASONS: Readonly<Record<NonNullable<Diagnosis["waiting"]>["reason"], (chain: string) => string>> = {
  NOT_FINAL: (chain) => t("Its block on {chain} is not final yet, and may still be replaced.", { chain }),
  NOT_INDEXED: (chain) => t("This index does not see the lane’s end on {chain}, so it cannot tell why.", { chain }),
  LANE_PAUSED: (chain) =>
    t(
      "The lane is paused on {chain}. It keeps its place until the multisig resumes the lane, and nothing can be reclaimed before that.",
      { chain },
    ),
  EPOCH_OVER: (chain) =>
    t("The signer set of {chain} has ended. It goes on when the multisig restores one.", { chain }),
  EPOCH_BEHIND: (chain) => t("The signers have changed, and {chain} has not been handed the new set yet.", { chain }),
  HEADER_NOT_DUE: (chain) =>
    t("Signers sign every few blocks of {chain}, and the next of those is not final yet.", { chain }),
  SIGNERS_UNAVAILABLE: () => t("No signer answers this index, so it cannot tell who has signed."),
  SIGNATURES_MISSING: () => t("Fewer than two thirds of the signers have signed for it."),
  AWAITING_DELIVERY: (chain) => t("It is signed, and nobody has carried it to {chain} yet. Anybody may.", { chain }),
};

const REMEDIES: Readonly<Record<Remedy, string>> = {
  deliver: t("Deliver it yourself"),
  acknowledge: t("Bring its result home"),
  topUp: t("Top up its fee"),
  retry: t("Retry it"),
  reclaim: t("Reclaim the tokens"),
};

const help = () => import("../Help").then(({ Help }) => Help);
const worker = () => new Worker(new URL("../proof/message.worker.ts", import.meta.url), { type: "module" });

interface MessageProps {
  readonly message: WholeMessage;
  readonly diagnosis: Diagnosis | undefined;
}

export const MessagePage = ({ id }: WithId) => (
  <Read<WholeMessage> path={`/messages/${id}`} what={t("message")} everyMs={whileOpen}>
    {(message) => (message.id === id ? <Message message={message} /> : <NotKnown what={t("message")} />)}
  </Read>
);

function Message({ message }: Pick<MessageProps, "message">) {
  const { nameOf, tokenOf } = useKnown();
  const { id, source, target, status, transfer, sender, acknowledged } = message;
  const query = useApi<Diagnosis>(`/messages/${id}/diagnosis`, () => whileOpen(message));
  // The two answers may be of different moments.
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
        <Status word={status} text={STATUS_LABELS[status]} /> <CarriedAmount message={message} />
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
          {(leg !== undefined || status === "failed") && <Waiting message={message} diagnosis={diagnosis} />}
          <Staleness of={query} />
          {status !== "seen" && (
            <Proof label={t("Prove it")} worker={worker} subject={message} proven={t("Proven by this browser.")}>
              {t(
                "Your browser checks this message against the storage of both chains, its signers and the votes of BSC’s validators.",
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
            ? t("the failure is final, and its sender can reclaim")
            : t("anybody can retry it"),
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
          name: result && status !== "executed" ? t("Delivered, and failed") : t("Delivered"),
          isDone: result !== undefined,
          time: delivered?.time,
          text: delivered && (
            <>
              <At place={delivered} />
              <br />
              {rich("carried by {address}", { address: <Address id={delivered.payout} /> })}
            </>
          ),
        },
        {
          name: t("Result home"),
          isDone: acknowledged !== undefined,
          time: acknowledged?.time,
          text: acknowledged && (
            <>
              <At place={acknowledged} />
              <br />
              {t("its carrier earned {amount}", { amount: amountOf(fee, nativeTokenOn(source)) })}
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

function CarriedAmount({ message }: Pick<MessageProps, "message">) {
  const item = itemTransferOf(message);
  if (item === undefined) return null;
  return rich("{strong} from {address} to {address2}", {
    strong: <a href={`/explorer/items/${item.id}`}>{t("{amount} pieces of an item", { amount: item.amount })}</a>,
    address: <Address id={item.from} />,
    address2: <Address id={item.to} />,
  });
}

function remediesOf({ message, diagnosis }: MessageProps): Remedy[] {
  const { status, reclaimable, transfer = itemTransferOf(message), acknowledged } = message;
  const { leg, reason } = diagnosis?.waiting ?? {};
  const possible: Record<Remedy, boolean> = {
    reclaim: status === "failed" && transfer !== undefined && acknowledged !== undefined,
    retry: status === "failed" && !reclaimable && diagnosis?.isExpired !== true,
    topUp: status === "sent",
    deliver: reason === "AWAITING_DELIVERY" && leg === "message",
    acknowledge: reason === "AWAITING_DELIVERY" && leg === "result",
  };
  return (Object.keys(possible) as Remedy[]).filter((remedy) => possible[remedy]);
}

function Waiting({ message, diagnosis }: MessageProps) {
  const { nameOf } = useKnown();
  const chosen = useSignal<Remedy | undefined>(undefined);
  const { waiting, isExpired, revert } = diagnosis ?? {};
  const remedies = remediesOf({ message, diagnosis });
  const remedy = remedies.find((each) => each === chosen.value);
  const hasFailed = message.status === "failed";
  return (
    <div class="card waiting">
      <Section
        title={
          hasFailed
            ? t("Why it failed")
            : message.delivered
              ? t("Its result is on the way home")
              : t("Why it is not there yet")
        }
      >
        <div class="reasons" aria-live="polite">
          {diagnosis === undefined && <p class="muted">{t("Asking the signers…")}</p>}
          {waiting && (
            <p>
              {hasFailed && `${t("Its result is not home yet.")} `}
              {REASONS[waiting.reason](nameOf(waiting.chainId))}{" "}
              {waiting.since !== undefined && t("This is so since {time}.", { time: momentText(waiting.since) })}
            </p>
          )}
          {isExpired && <p>{t("Its deadline has passed, so it can only fail.")}</p>}
          {revert !== undefined && (
            <p>{rich("Tried now, its recipient refuses it: {bdi}.", { bdi: <bdi>{revert}</bdi> })}</p>
          )}
          {diagnosis && hasFailed && !isExpired && revert === undefined && (
            <p>{t("Its recipient refused it then. A trial now shows no refusal.")}</p>
          )}
          {(message.transfer ?? itemTransferOf(message)) && (hasFailed || isExpired || revert !== undefined) && (
            <p>{t("Nothing is lost: with the result at home, a reclaim returns the tokens to their holder.")}</p>
          )}
        </div>
        <div class="actions">
          {remedies.map((each) => (
            <button
              key={each}
              aria-expanded={each === remedy}
              onClick={() => (chosen.value = each === remedy ? undefined : each)}
            >
              {REMEDIES[each]}
            </button>
          ))}
        </div>
        {remedy && <Lazy key={remedy} load={help} props={{ remedy, message }} />}
      </Section>
    </div>
  );
}
