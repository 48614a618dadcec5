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
      <Title text={t("Roles and trust assumptions")} />
      <p>
        {t(
          "No contract can be upgraded, and no role can move your balance or pause withdrawals. You still rely on these parties:",
        )}
      </p>
      <ul class="risks">
        <li>
          {rich(
            "{strong} could forge messages to mint or unlock a bridged token, up to its inbound limit. More than a third can halt all messages.",
            { strong: <strong>{t("Two thirds of the signers")}</strong> },
          )}
        </li>
        <li>
          {rich(
            "{strong} can delay and reorder your transactions until you force them through layer 1. At a fast table, that is enough to take your wager. It could steal other funds only if nobody challenges its invalid batch before it is final.",
            { strong: <strong>{t("A sequencer")}</strong> },
          )}
        </li>
        <li>
          {rich("{strong} decides who wins a real-time match, and so could take that match’s wagers.", {
            strong: <strong>{t("This site’s referee")}</strong>,
          })}
        </li>
        <li>
          {rich(
            "{strong} may still be able to pause the token, freeze your balance and issue more. COS has no such issuer.",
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
              [t("Scheduled by")]: ({ caller }) => <Address id={caller} chainId={chainId} />,
              [t("Details")]: ({ data }) => <code>{data}</code>,
              [t("Executable")]: ({ from }) => <Ago time={from} />,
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
                    <summary>{t("Functions")}</summary>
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
                        ? t("no delay")
                        : t("with a delay of {duration}", { duration: durationText(delaySeconds) })}
                      {since > now && t(", from {time}", { time: momentText(since) })}
                    </div>
                  )),
          }}
        />
      </Section>
    </>
  );
}
