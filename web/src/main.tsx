import "@fontsource-variable/bricolage-grotesque/wght.css";
import "./shell/style.css";
import "./ui/forms.css";
import { render, type ComponentType } from "preact";
import { GAME_PAGES } from "./play/games";
import { Halts } from "./shell/Halts";
import { Lazy } from "./shell/Lazy";
import { followNetwork, isSilent, network } from "./shell/networkState";
import { Home } from "./play/pages/Home";
import { followLinks, path } from "./shell/router";

const LINKS = [
  ["/", "Play"],
  ["/coins", "Coins"],
  ["/pledge", "Pledge"],
  ["/bridge", "Bridge"],
  ["/wallet", "Wallet"],
  ["/explorer", "Explorer"],
] as const;

const gamePage = () => import("./play/pages/GamePage").then(({ GamePage }) => GamePage);
const explorerPage = () => import("./explorer/ExplorerPage").then(({ ExplorerPage }) => ExplorerPage);
const tablePage = () => import("./play/pages/TablePage").then(({ TablePage }) => TablePage);

/** Pages without parameters, by their path. */
const PAGES: Readonly<Record<string, () => Promise<ComponentType>>> = {
  "/coins": () => import("./wallet/CoinsPage").then(({ CoinsPage }) => CoinsPage),
  "/pledge": () => import("./earn/PledgePage").then(({ PledgePage }) => PledgePage),
  "/bridge": () => import("./wallet/bridge/BridgePage").then(({ BridgePage }) => BridgePage),
  "/wallet": () => import("./wallet/WalletPage").then(({ WalletPage }) => WalletPage),
};

function Page() {
  const [, first = "", second = ""] = path.value.split("/");
  const game = GAME_PAGES.find(({ slug }) => slug === second);
  if (first === "") return <Home />;
  if (first === "play" && game !== undefined) return <Lazy key={path.value} load={gamePage} props={{ game }} />;
  if (first === "explorer") return <Lazy key={first} load={explorerPage} props={{}} />;
  const load = PAGES[path.value];
  if (load !== undefined) return <Lazy key={path.value} load={load} props={{}} />;
  if (first === "table" && /^\d{1,10}(-\w+)?$/.test(second)) {
    // Tables can only be found once the network answers.
    if (network.value?.state !== "ready") return <p class="muted">Waiting for the network…</p>;
    return <Lazy key={`${network.value.id} ${path.value}`} load={tablePage} props={{ name: second }} />;
  }
  return (
    <section class="notice">
      <h1>There is no such page.</h1>
      <a class="button primary" href="/">
        Choose a game
      </a>
    </section>
  );
}

function App() {
  const [, first = ""] = path.value.split("/");
  const [current] = LINKS.find(([href]) => href === `/${first}`) ?? LINKS[0];
  return (
    <>
      <a class="skip" href="#main">
        Skip to content
      </a>
      <header>
        <a class="brand" href="/">
          <img src="/icon.svg" alt="" width="28" height="28" /> COS GameNet
        </a>
        <nav aria-label="Main">
          {LINKS.map(([href, name]) => (
            <a key={href} href={href} aria-current={href === current ? "page" : undefined}>
              {name}
            </a>
          ))}
        </nav>
      </header>
      {isSilent.value && (
        <p class="halt" role="alert">
          This site’s server does not answer. Your coins and moves are kept, and this page connects again by itself.
        </p>
      )}
      {network.value?.state === "ready" && <Halts />}
      <main id="main" class={current === "/" ? undefined : "tall"} tabIndex={-1}>
        <Page />
      </main>
      <footer>
        {network.value === undefined ? "Connecting…" : network.value.name}
        {network.value?.state === "ready" &&
          network.value.testCoins &&
          ": coins here are for trying, and worth nothing"}
      </footer>
    </>
  );
}

followLinks();
void followNetwork();
const root = document.getElementById("app");
if (root !== null) render(<App />, root);
