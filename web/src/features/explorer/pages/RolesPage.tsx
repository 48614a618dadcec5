import type { Roles } from "../../../../../protocol/api/indexerApi";
import { useKnown } from "../known";
import { Address, Ago, Read } from "../parts";
import { Section, Table, Title } from "../../../ui/parts";
import { ROLE_DESCRIPTIONS } from "../roleDescriptions";
import { durationText, momentText } from "../../../ui/text";
import { rich, t } from "../../../ui/language";

export function RolesPage() {
  return (
    <>
      <Title text={t("Who could stop or take this")} />
      <p>
        {t(
          "No contract can be upgraded, and no role can move your balance or pause an exit. This is what you do rely on:",
        )}
      </p>
      <ul class="risks">
        <li>
          {rich(
            "{strong} could forge messages, and so mint or unlock a crossing token up to its inbound limit. More than a third can stop all messages.",
            { strong: <strong>{t("Two thirds of the signers")}</strong> },
          )}
        </li>
        <li>
          {rich(
            "{strong} can delay and reorder your transactions until you force them on layer 1. It could take from layer 2 only if nobody proves its false batch before that is final.",
            { strong: <strong>{t("A sequencer")}</strong> },
          )}
        </li>
        <li>
          {rich(
            "{strong} may have kept the right to pause it, freeze your balance of it, and issue more. COS has no such issuer.",
            { strong: <strong>{t("A token’s issuer")}</strong> },
          )}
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
        <Section title={t("Scheduled on {chain}", { chain: nameOf(chainId) })}>
          <Table
            rows={scheduled}
            columns={{
              [t("Call")]: ({ call }) => call,
              [t("By")]: ({ caller }) => <Address id={caller} chainId={chainId} />,
              [t("Details")]: ({ data }) => <code>{data}</code>,
              [t("Possible")]: ({ from }) => <Ago time={from} />,
            }}
          />
        </Section>
      )}
      <Section title={t("Roles on {chain}", { chain: nameOf(chainId) })}>
        <Table
          rows={roles}
          columns={{
            [t("Role")]: ({ name }) => <bdi>{name}</bdi>,
            [t("Details")]: ({ name, functions }) => (
              <>
                {Object.hasOwn(ROLE_DESCRIPTIONS, name) && ROLE_DESCRIPTIONS[name]}
                {functions.length > 0 && (
                  <details>
                    <summary>{t("Its functions")}</summary>
                    {functions.join(", ")}
                  </details>
                )}
              </>
            ),
            [t("Held by")]: ({ members }) =>
              members.length === 0
                ? t("no account")
                : members.map(({ account, delaySeconds, since }) => (
                    <div>
                      <Address id={account} chainId={chainId} />,{" "}
                      {delaySeconds === 0
                        ? t("at once")
                        : t("after a notice of {duration}", { duration: durationText(delaySeconds) })}
                      {since > now && t(", from {time}", { time: momentText(since) })}
                    </div>
                  )),
          }}
        />
      </Section>
    </>
  );
}
