import { useLocation } from "preact-iso/router";
import type { IndexedLane, IndexedMessage } from "../../../../../protocol/api/indexerApi";
import { useApi } from "../../../chain/queries";
import { nativeTokenOn, roundedAmountOf } from "../format";
import { useKnown } from "../known";
import { List } from "../List";
import { Address, Ago, Status, Details, Link, Read } from "../parts";
import { Title } from "../../../ui/parts";
import { rich, t } from "../../../ui/language";

/** Maximum number of links to messages that await finality. */
const MAX_SEEN = 5;

export const STATUS_LABELS: Readonly<Record<IndexedMessage["status"], string>> = {
  seen: t("awaiting finality"),
  sent: t("in transit"),
  executed: t("delivered"),
  failed: t("failed"),
  retried: t("retried"),
  reclaimed: t("reclaimed"),
};

export function MessagesPage() {
  const lane = useLocation().query.lane ?? null;
  const { value: seen = [] } = useApi<IndexedMessage[]>("/seen");
  return (
    <>
      <Title text={t("Cross-chain messages")} />
      <Read<IndexedLane[]> path="/lanes">
        {(lanes) => (
          <div class="cards">
            {lanes.map((each) => (
              <Lane lane={each} chosen={lane} />
            ))}
          </div>
        )}
      </Read>
      <p class="muted seen">
        {lane !== null && <a href="/explorer">{t("Show all lanes")}</a>}{" "}
        {seen.length > 0 &&
          rich("Awaiting finality: {seen}", {
            seen: seen.slice(0, MAX_SEEN).map(({ id, seq }) => (
              <>
                <Link to="messages" id={id}>
                  #{seq}
                </Link>{" "}
              </>
            )),
          })}
        {seen.length > MAX_SEEN && "…"}
      </p>
      <Messages filter={lane === null ? "" : `?lane=${encodeURIComponent(lane)}`} />
    </>
  );
}

function Lane({ lane, chosen }: { readonly lane: IndexedLane; readonly chosen: string | null }) {
  const { nameOf, chainOf } = useKnown();
  const { source, target, hours, lastDelivery } = lane;
  const id = `${source}-${target}`;
  const max = Math.max(1, ...hours);
  const epoch = chainOf(target)?.epoch;
  return (
    <div class="card">
      <h2>
        <a href={`/explorer?lane=${id}`} aria-current={id === chosen}>
          {nameOf(source)} → {nameOf(target)}
        </a>{" "}
        <Status word={lane.pausedSince === undefined ? "open" : "paused"} />
      </h2>
      <svg
        class="bars"
        viewBox="0 0 240 32"
        preserveAspectRatio="none"
        role="img"
        aria-label={t("Messages in the last 24 hours: {hours}", {
          hours: hours.reduce((sum, count) => sum + count, 0),
        })}
      >
        {hours.map((count, hour) => (
          <rect key={hour} x={10 * hour} width="8" y={31 - (31 * count) / max} height="32" />
        ))}
      </svg>
      <Details
        of={{
          [t("Sent")]: lane.sent,
          [t("Last minute")]: lane.lastMinute,
          [t("Waiting")]: lane.sent - lane.delivered,
          [t("Fee")]: roundedAmountOf(lane.fee, nativeTokenOn(source)),
          [t("Last delivery")]: lastDelivery ? <Ago time={lastDelivery.time} /> : t("none"),
          [t("Epoch")]:
            epoch && t("{epoch} ({signers} signers)", { epoch: epoch.epoch, signers: epoch.signers.length }),
        }}
      />
    </div>
  );
}

export function Messages({ filter, isOptional = false }: { readonly filter: string; readonly isOptional?: boolean }) {
  const { nameOf, tokenOf } = useKnown();
  return (
    <List<IndexedMessage>
      title={t("Messages")}
      path={`/messages${filter}`}
      isOptional={isOptional}
      keyOf={({ id }) => id}
      columns={{
        [t("Message")]: ({ id, source, target, seq }) => (
          <Link to="messages" id={id}>
            {nameOf(source)} → {nameOf(target)} #{seq}
          </Link>
        ),
        [t("Status")]: ({ status }) => <Status word={status} text={STATUS_LABELS[status]} />,
        [t("Value")]: ({ transfer, source, sender }) =>
          transfer ? roundedAmountOf(transfer.amount, tokenOf(source, sender)) : t("contract call"),
        [t("From")]: ({ transfer, sender }) => <Address id={transfer?.from ?? sender} />,
        [t("To")]: ({ transfer, recipient }) => <Address id={transfer?.to ?? recipient} />,
        [t("When")]: ({ sent }) => <Ago time={sent.time} />,
      }}
    />
  );
}
