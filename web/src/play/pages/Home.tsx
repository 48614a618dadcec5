import { useEffect } from "preact/hooks";
import { LiarsDiceArt, RockPaperScissorsArt, TicTacToeArt } from "./art";
import { GAME_PAGES } from "../games";
import { OpenTables } from "./OpenTables";
import { Starting } from "../../shell/Starting";

const ART = { TicTacToe: TicTacToeArt, RockPaperScissors: RockPaperScissorsArt, LiarsDice: LiarsDiceArt } as const;

export function Home() {
  useEffect(() => void (document.title = "COS GameNet"), []);
  return (
    <>
      <h1>Play for coins</h1>
      <p class="lead">
        No fees, and nothing to install. Each game’s rules are a contract that nobody can bend.
      </p>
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
        <h2>Three steps, two people</h2>
        <ol>
          <li>
            <strong>Sit down.</strong> A passkey or your wallet is your key. This site never gets it.
          </li>
          <li>
            <strong>Send the link.</strong> Until somebody comes, you play against a simple program.
          </li>
          <li>
            <strong>Take it home.</strong> The winner has the pot at once, and cashes out to any address.
          </li>
        </ol>
      </section>
    </>
  );
}
