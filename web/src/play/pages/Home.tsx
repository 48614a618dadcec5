import { useEffect } from "preact/hooks";
import { LiarsDiceArt, RockPaperScissorsArt, TicTacToeArt } from "./art";
import { GAME_PAGES } from "../games";
import { OpenTables } from "./OpenTables";
import { Starting } from "../../shell/Starting";
import { rich, t } from "../../ui/language";

const ART = { TicTacToe: TicTacToeArt, RockPaperScissors: RockPaperScissorsArt, LiarsDice: LiarsDiceArt } as const;

export function Home() {
  useEffect(() => void (document.title = "COS GameNet"), []);
  return (
    <>
      <h1>{t("Play for coins")}</h1>
      <p class="lead">{t("No fees, and nothing to install. Each game’s rules are a contract that nobody can bend.")}</p>
      <OpenTables />
      <ul class="games">
        {GAME_PAGES.map(({ name, slug, title, line }) => {
          const Art = ART[name];
          return (
            <li key={name}>
              <a href={`/play/${slug}`}>
                <Art />
                <h2>{title}</h2>
                <p>{line}</p>
              </a>
            </li>
          );
        })}
      </ul>
      <Starting />
      <section class="how">
        <h2>{t("Three steps, two people")}</h2>
        <ol>
          <li>
            {rich("{strong} A passkey or your wallet is your key. This site never gets it.", {
              strong: <strong>{t("Sit down.")}</strong>,
            })}
          </li>
          <li>
            {rich("{strong} Until somebody comes, you play against a simple program.", {
              strong: <strong>{t("Send the link.")}</strong>,
            })}
          </li>
          <li>
            {rich("{strong} The winner has the pot at once, and cashes out to any address.", {
              strong: <strong>{t("Take it home.")}</strong>,
            })}
          </li>
        </ol>
      </section>
    </>
  );
}
