import type { ComponentChildren } from "preact";
import { BOT_LEVELS } from "../../../../../protocol/api/bots";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import { botName } from "../../../account/knownNames";
import { t } from "../../../ui/language";
import { Row, Section } from "../../../ui/parts";
import { hasLevels } from "./botRecords";
import { botRecordOf, recordText, recordTitle } from "./shownRecords";

interface RecordProps {
  readonly game: HostedGame;
}

/** The row on a result card that shows this browser's record against a game's bots, next to an optional button. */
export function BotRecordRow({ game, children }: RecordProps & { readonly children?: ComponentChildren }) {
  const record = botRecordOf(game);
  if (record === undefined && !children) return null;
  return (
    <div class="result-row">
      <div>
        <strong>{record ? recordTitle(record) : t("Against bots")}</strong>
        <small>{record && recordText(record)}</small>
      </div>
      {children}
    </div>
  );
}

/** The section of a game's page that shows this browser's record against its bots. It is empty before the first game. */
export function BotRecordSection({ game }: RecordProps) {
  const record = botRecordOf(game);
  if (record === undefined) return null;
  const hasLevelLinks = hasLevels(game);
  const levels = hasLevelLinks ? BOT_LEVELS : record.beaten;
  return (
    <Section title={t("Against bots")}>
      <p>{recordText(record)}</p>
      <ul class="rows">
        {levels.map((level) => (
          <Row
            key={level}
            title={botName(level)}
            detail={record.beaten.includes(level) ? <span class="beaten">{t("Beaten")}</span> : t("Not beaten yet")}
          >
            {hasLevelLinks && (
              <a class="button" href={`/play/${game.path}?bot=${level}`}>
                {t("Challenge")}
              </a>
            )}
          </Row>
        ))}
      </ul>
      <p class="muted">{t("These results are stored only in this browser, and earn no rewards.")}</p>
    </Section>
  );
}
