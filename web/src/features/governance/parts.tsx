import "./govern.css";
import type { ComponentType } from "preact";
import type { ProposalCall, ProposalState } from "../../../../protocol/apps/governance/proposal";
import type { VotingPower } from "../../../../sdk/governance/governanceTypes";
import { SiteFrame } from "../../account/AccountFrame";
import { currentSite } from "../../chain/currentSite";
import type { Reverted } from "../../chain/reverted";
import type { Site } from "../../chain/site";
import { accountText } from "../../account/knownNames";
import { explain } from "../../chain/explain";
import { useCachedQuery, type QueryResult } from "../../chain/queries";
import { t } from "../../ui/language";
import { Badge, Row, Tabs } from "../../ui/parts";
import { amountText } from "../../ui/text";
import { callText } from "./actions";
import { CHOICE_NAMES, UNREADABLE } from "./governor";
import { appLinks } from "../../chain/deployedApps";
import { isPermanent, revertOf } from "./simulation";

export interface SiteProps {
  readonly site: Site;
}

interface FrameProps {
  readonly title: string;
  /** Target of the back link. Set on subpages, which do not show the governance tabs. */
  readonly back?: string;
  readonly Content: ComponentType<SiteProps>;
}

export function GovernFrame({ Content, ...frame }: FrameProps) {
  const tabs = {
    "/govern": t("Proposals"),
    "/govern/parameters": t("Parameters"),
    "/govern/grants": t("Grants"),
    ...appLinks("governance"),
  };
  return (
    <SiteFrame {...frame}>
      {frame.back === undefined && <Tabs label={t("Governance")} of={tabs} />}
      <div class="column govern">{currentSite.value && <Content site={currentSite.value} />}</div>
    </SiteFrame>
  );
}

/** Runs a cached query, and refetches it whenever the governor contract emits an event. */
export const useGoverned = <Value,>(
  { contracts }: Site,
  key: string,
  read: () => Promise<Value>,
  everyMs: (value: Value | undefined) => number | undefined = () => undefined,
): QueryResult<Value> => useCachedQuery(key, read, { topics: [contracts.StakeGovernor], everyMs });

/** The label of each proposal state, and the `Badge` keyword that determines its color. */
const STATES: Readonly<Record<ProposalState, readonly [name: string, colour: string]>> = {
  pending: [t("voting soon"), "sent"],
  active: [t("voting open"), "open"],
  succeeded: [t("passed"), "sent"],
  queued: [t("queued"), "sent"],
  executed: [t("executed"), "executed"],
  defeated: [t("defeated"), ""],
  cancelled: [t("cancelled"), ""],
  expired: [t("expired"), ""],
};

export const StateBadge = ({ state }: { readonly state: ProposalState }) => (
  <Badge word={STATES[state][1]} text={STATES[state][0]} />
);

interface CallsProps extends SiteProps {
  readonly calls: readonly ProposalCall[];
  /**
   * Whether to simulate the calls. False once the proposal is closed, because a simulation on the current state is then
   * meaningless.
   */
  readonly isSimulated: boolean;
}

/** Lists a proposal's calls, each with a human-readable description. */
export const Calls = ({ calls, ...props }: CallsProps) => (
  <ol class="calls">
    {calls.map((call, at) => (
      <Call key={at} {...props} call={call} />
    ))}
  </ol>
);

/** Says why a call has failed in a simulation, and whether it can still succeed. */
async function failureText(reverted: Reverted): Promise<string> {
  // Only a grant transfers tokens from the governor, and nobody can act on the catalogue's advice to its "account".
  const isUnfunded = reverted.code === "ERC20InsufficientBalance";
  const reason = isUnfunded ? t("The grant exceeds the governance budget.") : await explain(reverted);
  return isPermanent(reverted)
    ? t("This action can never succeed, so the proposal cannot be executed. {reason}", { reason })
    : t("This action would fail now. {reason} An earlier action or a later change may still let it succeed.", {
        reason,
      });
}

async function simulationText(site: Site, call: ProposalCall) {
  const reverted = await revertOf(site.server, call);
  if (reverted !== undefined) return { succeeds: false, text: await failureText(reverted) };
  return { succeeds: true, text: t("Simulation passed (this action alone, on the current state).") };
}

function Call({ site, isSimulated, call }: Omit<CallsProps, "calls"> & { readonly call: ProposalCall }) {
  const text = callText(site, call);
  const { value: simulation, failure } = useCachedQuery(`simulation ${isSimulated} ${call.to} ${call.data}`, async () =>
    isSimulated && text !== undefined ? simulationText(site, call) : null,
  );
  return (
    <li>
      {text === undefined ? (
        <>
          <p class="problem">{UNREADABLE}</p>
          <code>{`${call.to} · ${call.value} wei · ${call.data}`}</code>
        </>
      ) : (
        <strong>{text}</strong>
      )}
      {simulation && <p class={simulation.succeeds ? "muted" : "problem"}>{simulation.text}</p>}
      {!simulation && failure !== undefined && <p class="muted">{t("This action could not be simulated.")}</p>}
    </li>
  );
}

/**
 * Shows an account's total voting power and its sources: staked COS, the account's validator pool, and its delegations.
 */
export function WeightRows({
  site,
  weight: { stake, pool, bonds, total },
}: SiteProps & { readonly weight: VotingPower }) {
  const cos = (amount: bigint) => <span class="votes">{amountText(amount, site.cos)}</span>;
  return (
    <>
      <p class="price">{cos(total)}</p>
      <ul class="rows">
        {stake > 0n && (
          <Row title={t("Staked COS")} detail={t("Your own stake, plus votes delegated to you")}>
            {cos(stake)}
          </Row>
        )}
        {pool > 0n && (
          <Row title={t("Your validator pool")} detail={t("Excludes delegators who vote themselves")}>
            {cos(pool)}
          </Row>
        )}
        {bonds.map(({ validator, amount, choice }) => (
          <Row
            key={validator}
            title={t("Delegated to {validator}", { validator: accountText(validator) })}
            detail={
              choice === undefined
                ? t("The validator votes with this unless you vote")
                : t("The validator voted “{choice}”. Your own vote overrides it", { choice: CHOICE_NAMES[choice] })
            }
          >
            {cos(amount)}
          </Row>
        ))}
      </ul>
    </>
  );
}
