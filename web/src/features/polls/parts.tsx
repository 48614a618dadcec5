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

/** Explains what a poll keeps private, and the limits of that privacy. */
export const Secrecy = () => (
  <Section title={t("What stays secret")}>
    <p>{t("The chain does not reveal which member cast which vote. This privacy has limits:")}</p>
    <ul class="limits">
      <li>
        {t(
          "The question, the members, and each vote’s choice and time are public. If everyone votes the same way, your vote is known.",
        )}
      </li>
      <li>
        {t("The other voters can work out your vote together, and so can a creator who controls their accounts.")}
      </li>
      <li>{t("This site sees the IP address that you vote from. You have to trust it not to log that.")}</li>
      <li>{t("You can prove how you voted, and so can anyone who has your recovery phrase.")}</li>
    </ul>
    <p class="muted">{t("This code is not audited. Polls are non-binding and move no funds.")}</p>
  </Section>
);
