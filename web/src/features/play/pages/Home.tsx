import { useEffect } from "preact/hooks";
import { Starting } from "../../../chain/Starting";
import { rich, t } from "../../../ui/language";
import { Age } from "../../../ui/parts";
import { fileUrl, useGames, useWaiting, localize } from "../../../chain/games";

export function Home() {
  useEffect(() => void (document.title = "COS GameNet"), []);
  const [games, waiting] = [useGames(), useWaiting()];
  return (
    <>
      <h1>{t("Play for fun, or for coins")}</h1>
      <p class="lead">{t("No gas, nothing to install. Smart contracts enforce the rules.")}</p>
      <Age of={games} />
      <ul class="games">
        {games.value?.map(({ id, path, manifest }) => {
          const count = waiting.reduce((sum, each) => sum + (each.gameId === id ? each.count : 0), 0);
          const { name, line } = localize(manifest);
          return (
            <li key={path}>
              <a href={`/play/${path}`}>
                <img src={fileUrl(manifest.picture)} alt="" />
                <h2>{name}</h2>
                <p>{line}</p>
                {count > 0 && <span class="badge waiting">{t("{count} waiting", { count })}</span>}
              </a>
            </li>
          );
        })}
      </ul>
      <Starting />
      <section class="how">
        <h2>{t("How it works")}</h2>
        <ol>
          <li>
            {rich("{strong} Use a passkey or wallet. This site never gets your key.", {
              strong: <strong>{t("Sign in.")}</strong>,
            })}
          </li>
          <li>
            {rich("{strong} Or get matched with a player at your level.", {
              strong: <strong>{t("Invite a friend.")}</strong>,
            })}
          </li>
          <li>
            {rich("{strong} Winnings are paid instantly. Withdraw to any address.", {
              strong: <strong>{t("Win the pot.")}</strong>,
            })}
          </li>
        </ol>
      </section>
    </>
  );
}
