import "./polls.css";
import type { Stage } from "../../../../protocol/apps/polls/polls";
import { t } from "../../ui/language";
import { Badge, Section } from "../../ui/parts";

const STAGE_BADGES: Readonly<Record<Stage, { readonly word: string; readonly text: string }>> = {
  registration: { word: "open", text: t("Members are joining") },
  voting: { word: "open", text: t("Voting is open") },
  ended: { word: "ended", text: t("Poll has ended") },
};

export const StageBadge = ({ stage }: { readonly stage: Stage }) => <Badge {...STAGE_BADGES[stage]} />;

/** Says what a poll hides, and what it does not. */
export const Secrecy = () => (
  <Section title={t("What stays secret")}>
    <p>{t("The chain does not show which of those who take part has cast which vote. It does not hide more:")}</p>
    <ul class="limits">
      <li>
        {t("The question, the members, and each vote’s choice and time are public. If all vote alike, yours is known.")}
      </li>
      <li>{t("All other voters together can tell your vote; so can a creator who owns their accounts.")}</li>
      <li>{t("This site sees the network address that your vote comes from. You must trust it to keep no record.")}</li>
      <li>{t("You can prove how you voted, and so can anybody who gets your words.")}</li>
    </ul>
    <p class="muted">{t("This code has no audit. A poll moves no money and decides nothing by itself.")}</p>
  </Section>
);
