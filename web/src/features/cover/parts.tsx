import "./cover.css";
import type { MembershipStatus } from "../../../../protocol/apps/cover/club";
import type { Site } from "../../chain/site";
import type { ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { Badge } from "../../ui/parts";
import type { Club, Person } from "./clubs";

/** The connected account, together with its membership state in a club. */
export interface Me extends Person {
  readonly user: ConnectedAccount;
}

export interface ClubProps {
  readonly site: Site;
  readonly club: Club;
  readonly me: Me | undefined;
}

const BADGES: Readonly<Record<MembershipStatus, { readonly word: string; readonly text: string }>> = {
  outside: { word: "ended", text: t("Not a member") },
  invited: { word: "sent", text: t("Invited") },
  short: { word: "low", text: t("Deposit needed") },
  waiting: { word: "sent", text: t("Not covered yet") },
  covered: { word: "active", text: t("Covered") },
  leaving: { word: "ended", text: t("Leaving") },
};

export const StatusBadge = ({ of }: { readonly of: Person }) => <Badge {...BADGES[of.status]} />;
