import type { Roles } from "../../../../protocol/api/indexApi";
import { useKnown } from "../known";
import { Address, Ago, Read } from "../parts";
import { Section, Table, Title } from "../../ui/parts";
import { ROLE_WORDS } from "../roleWords";
import { durationText, momentText } from "../../ui/text";

export function RolesPage() {
  return (
    <>
      <Title text="Who could stop or take this" />
      <p>
        No contract can be upgraded, and no role can move your balance or pause an exit. This is what you do rely on:
      </p>
      <ul class="risks">
        <li>
          <strong>Two thirds of the signers</strong> could forge messages, and so mint or unlock a crossing token up to
          its inbound limit. More than a third can stop all messages.
        </li>
        <li>
          <strong>A sequencer</strong> can delay and reorder your transactions until you force them on layer 1. It could
          take from layer 2 only if nobody proves its false batch before that is final.
        </li>
        <li>
          <strong>A token’s issuer</strong> may have kept the right to pause it, freeze your balance of it, and issue
          more. COS has no such issuer.
        </li>
      </ul>
      <Read<Roles[]> path="/roles">{(all) => all.map((roles) => <ChainRoles {...roles} />)}</Read>
    </>
  );
}

function ChainRoles({ chainId, roles, scheduled }: Roles) {
  const { nameOf, now } = useKnown();
  return (
    <>
      {scheduled.length > 0 && (
        <Section title={`Scheduled on ${nameOf(chainId)}`}>
          <Table
            rows={scheduled}
            columns={{
              Call: ({ call }) => call,
              By: ({ caller }) => <Address id={caller} chainId={chainId} />,
              Details: ({ data }) => <code>{data}</code>,
              Possible: ({ from }) => <Ago time={from} />,
            }}
          />
        </Section>
      )}
      <Section title={`Roles on ${nameOf(chainId)}`}>
        <Table
          rows={roles}
          columns={{
            Role: ({ name }) => <bdi>{name}</bdi>,
            Details: ({ name, functions }) => (
              <>
                {Object.hasOwn(ROLE_WORDS, name) && ROLE_WORDS[name]}
                {functions.length > 0 && (
                  <details>
                    <summary>Its functions</summary>
                    {functions.join(", ")}
                  </details>
                )}
              </>
            ),
            "Held by": ({ holders }) =>
              holders.length === 0
                ? "no account"
                : holders.map(({ account, delaySeconds, since }) => (
                    <div>
                      <Address id={account} chainId={chainId} />,{" "}
                      {delaySeconds === 0 ? "at once" : `after a notice of ${durationText(delaySeconds)}`}
                      {since > now && `, from ${momentText(since)}`}
                    </div>
                  )),
          }}
        />
      </Section>
    </>
  );
}
