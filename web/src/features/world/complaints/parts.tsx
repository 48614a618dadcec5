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

/** The frame of both pages; it shows its content once the contract's rules are read. */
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

/** The badges' colours, by the words that have them. */
const COLOURS: Partial<Record<Stage, string>> = { responses: "open", ruling: "sent", overdue: "late" };

export const StageBadge = ({ stage }: { readonly stage: Stage }) => (
  <Badge word={COLOURS[stage] ?? stage} text={STAGE_NAMES[stage]} />
);
