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
      <p class="lead">{t("No gas, and nothing to install. Each game’s rules are a contract that nobody can bend.")}</p>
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
        <h2>{t("Three steps")}</h2>
        <ol>
          <li>
            {rich("{strong} A passkey or your wallet is your key. This site never gets it.", {
              strong: <strong>{t("Sit down.")}</strong>,
            })}
          </li>
          <li>
            {rich("{strong} Or the lobby finds an opponent of your strength.", {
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
