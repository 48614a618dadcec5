import { QueryClientProvider } from "@tanstack/preact-query";
import type { ComponentChildren } from "preact";
import { useEffect, useErrorBoundary, useRef } from "preact/hooks";
import { LocationProvider, Route, Router, useLocation, useRoute } from "preact-iso/router";
import { AccountButton } from "../account/AccountButton";
import { Home } from "../play/pages/Home";
import { Halts } from "./Halts";
import { Lazy } from "./Lazy";
import { isSilent, network } from "./networkState";
import { NoSuchPage } from "./NoSuchPage";
import { ROUTES } from "./routes";
import { queries } from "./useApi";

const LINKS = [
  ["/", "Play"],
  ["/coins", "Coins"],
  ["/pledge", "Pledge"],
  ["/bridge", "Bridge"],
  ["/wallet", "Wallet"],
  ["/explorer", "Explorer"],
] as const;

const PAGES = Object.entries(ROUTES).map(([pattern, load]) => {
  function Page() {
    const { path, params } = useRoute();
    return <Lazy key={path} load={load} props={{ id: params.id ?? "" }} />;
  }
  return <Route key={pattern} path={pattern} component={Page} />;
});

export const App = () => (
  <QueryClientProvider client={queries}>
    <LocationProvider>
      <Shell />
    </LocationProvider>
  </QueryClientProvider>
);

function Shell() {
  const { path, url } = useLocation();
  const [current] = LINKS.find(([href]) => href === `/${path.split("/")[1]}`) ?? LINKS[0];
  const [main, shown] = [useRef<HTMLElement>(null), useRef(url)];
  useEffect(() => {
    // A screen reader goes on at the new page.
    if (shown.current !== url) main.current?.focus({ preventScroll: true });
    shown.current = url;
  }, [url]);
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
        <AccountButton />
      </header>
      {isSilent.value && (
        <p class="halt" role="alert">
          This site’s server does not answer. Your coins and moves are kept, and this page connects again by itself.
        </p>
      )}
      {network.value?.state === "ready" && <Halts />}
      <main ref={main} id="main" class={current === "/" ? undefined : "tall"} tabIndex={-1}>
        <Boundary>
          <Router>{[<Route path="/" component={Home} />, ...PAGES, <Route default component={NoSuchPage} />]}</Router>
        </Boundary>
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

/** Keeps the header working if a page throws, as on an answer that it cannot read. */
function Boundary({ children }: { readonly children: ComponentChildren }) {
  const [error, reset] = useErrorBoundary() as [unknown, () => void];
  const { url } = useLocation();
  useEffect(() => void (error !== undefined && reset()), [url]);
  if (error === undefined) return <>{children}</>;
  return (
    <section class="notice" role="alert">
      <h1>This page has failed.</h1>
      <p>Your coins and moves are kept. If it fails again, tell the site’s operator: {String(error).slice(0, 200)}</p>
      <button class="primary" onClick={() => location.reload()}>
        Load it again
      </button>
    </section>
  );
}
