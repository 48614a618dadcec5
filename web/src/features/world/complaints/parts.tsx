import type { ComponentChildren } from "preact";
import { SiteFrame } from "../../../account/AccountFrame";
import { currentSite } from "../../../chain/currentSite";
import type { Site } from "../../../chain/site";
import { Age, Badge, Skeleton } from "../../../ui/parts";
import { STAGE_NAMES, useRules, type Rules, type Stage } from "./arbitration";

export interface Arbitration {
  readonly site: Site;
  readonly rules: Rules;
}

type Content = (arbitration: Arbitration) => ComponentChildren;

/**
 * Shared layout of the two complaint pages. It renders its children once the complaint parameters have been read from
 * the contract.
 */
export function ComplaintsFrame({ children, ...frame }: { title: string; back?: string; children: Content }) {
  return (
    <SiteFrame {...frame}>{currentSite.value && <WithRules site={currentSite.value} content={children} />}</SiteFrame>
  );
}

function WithRules({ site, content }: { readonly site: Site; readonly content: Content }) {
  const rules = useRules(site);
  return (
    <div class="column">
      <Age of={rules} source={site.home.name} />
      {rules.value ? content({ site, rules: rules.value }) : rules.failure === undefined && <Skeleton />}
    </div>
  );
}

/** Maps a complaint stage to the `Badge` keyword that determines its color. */
const COLOURS: Partial<Record<Stage, string>> = { responses: "open", ruling: "sent", overdue: "late" };

export const StageBadge = ({ stage }: { readonly stage: Stage }) => (
  <Badge word={COLOURS[stage] ?? stage} text={STAGE_NAMES[stage]} />
);
