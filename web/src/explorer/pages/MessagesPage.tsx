import { useLocation } from "preact-iso/router";
import type { IndexedLane, IndexedMessage } from "../../../../protocol/api/indexApi";
import { useApi } from "../../shell/readings";
import { amountOf, coinOn } from "../format";
import { useKnown } from "../known";
import { List } from "../List";
import { Address, Ago, Status, Details, Link, Read } from "../parts";
import { Title } from "../../ui/parts";

export const STATUS_WORDS: Readonly<Record<IndexedMessage["status"], string>> = {
  seen: "seen, not final",
  sent: "on its way",
  executed: t("arrived"),
  failed: t("failed"),
  retried: "arrived by a retry",
  reclaimed: t("reclaimed"),
};

export function MessagesPage() {
  const lane = useLocation().query.lane ?? null;
  const { value: seen = [] } = useApi<IndexedMessage[]>("/seen");
  return (
    <>
      <Title text="Messages between chains" />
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
        {lane !== null && <a href="/explorer">Show all lanes</a>}{" "}
        {seen.length > 0 && (
          <>
            Seen, not final:{" "}
            {seen.slice(0, 5).map(({ id, seq }) => (
              <>
                <Link to="messages" id={id}>
                  #{seq}
                </Link>{" "}
              </>
            ))}
          </>
        )}
      </p>
      <Messages filter={lane === null ? "" : `?lane=${encodeURIComponent(lane)}`} />
    </>
  );
}

function Lane({ lane, chosen }: { readonly lane: IndexedLane; readonly chosen: string | null }) {
  const { nameOf, chainOf } = useKnown();
  const { source, target, hours, lastDelivery } = lane;
  const [id, most, epoch] = [`${source}-${target}`, Math.max(1, ...hours), chainOf(target)?.epoch];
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
        aria-label={`${hours.reduce((sum, count) => sum + count, 0)} messages in the last 24 hours`}
      >
        {hours.map((count, hour) => (
          <rect key={hour} x={10 * hour} width="8" y={31 - (31 * count) / most} height="32" />
        ))}
      </svg>
      <Details
        of={{
          Sent: lane.sent,
          "Last minute": lane.lastMinute,
          Waiting: lane.sent - lane.delivered,
          Fee: amountOf(lane.fee, coinOn(source)),
          "Last delivery": lastDelivery ? <Ago time={lastDelivery.time} /> : "none",
          Epoch: epoch && `${epoch.epoch} (${epoch.signers.length} signers)`,
        }}
      />
    </div>
  );
}

export function Messages({ filter, isOptional = false }: { readonly filter: string; readonly isOptional?: boolean }) {
  const { nameOf, tokenOf } = useKnown();
  return (
    <List<IndexedMessage>
      title="Messages"
      path={`/messages${filter}`}
      isOptional={isOptional}
      keyOf={({ id }) => id}
      columns={{
        Message: ({ id, source, target, seq }) => (
          <Link to="messages" id={id}>
            {nameOf(source)} → {nameOf(target)} #{seq}
          </Link>
        ),
        Status: ({ status }) => <Status word={status} text={STATUS_WORDS[status]} />,
        Carries: ({ transfer, source, sender }) =>
          transfer ? amountOf(transfer.amount, tokenOf(source, sender)) : "a call",
        From: ({ transfer, sender }) => <Address id={transfer?.from ?? sender} />,
        To: ({ transfer, recipient }) => <Address id={transfer?.to ?? recipient} />,
        When: ({ sent }) => <Ago time={sent.time} />,
      }}
    />
  );
}
