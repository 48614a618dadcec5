import { QueryClientProvider } from "@tanstack/preact-query";
import type { ComponentChildren } from "preact";
import { useEffect, useErrorBoundary, useRef } from "preact/hooks";
import { LocationProvider, Route, Router, useLocation, useRoute } from "preact-iso/router";
import { shorten } from "../../../protocol/shorten";
import { AccountBar } from "./AccountBar";
import { OpenTables } from "../features/play/OpenTables";
import { Icon } from "../ui/Icon";
import { Toast } from "../ui/Toast";
import { Halts } from "./Halts";
import { Lazy } from "../ui/Lazy";
import { isUnavailable, network } from "../chain/networkState";
import { NoSuchPage } from "../ui/NoSuchPage";
import { queries } from "../chain/queries";
import { ROUTES, type PageRoute } from "./routes";
import { currentTab, mainTabs } from "./tabs";
import { Footer } from "./Footer";
import { t } from "../ui/language";
import { remembered } from "../account/remembered";
import { deployedApps, shownApps } from "../chain/deployedApps";

function RoutePage({ route: { load, app }, id }: { readonly route: PageRoute; readonly id: string }) {
  const { path } = useRoute();
  if (app !== undefined && !shownApps().includes(app)) {
    return <NoSuchPage title={t("This feature is not available on this network.")} />;
  }
  return <Lazy key={path} load={load} props={{ id }} />;
}

const home = async () => (await import("../features/home/Home")).Home;
const HomePage = () => <Lazy load={home} props={{}} />;

const PAGES = ROUTES.map((route) => {
  const Page = () => <RoutePage route={route} id={useRoute().params.id ?? ""} />;
  return <Route key={route.pattern} path={route.pattern} component={Page} />;
});

/** The router matches only whole segments of a path, so a pattern with a prefix, such as `/@:id`, is matched here. */
function OtherPage() {
  const [, prefix, id = ""] = /^\/(\W)([^/]+)$/.exec(useRoute().path) ?? [];
  const route = ROUTES.find(({ pattern }) => pattern === `/${prefix}:id`);
  return route ? <RoutePage route={route} id={id} /> : <NoSuchPage />;
}

/** The applications' notices for the account that is signed in. */
function Banners() {
  const account = remembered.value?.address;
  return deployedApps().map(
    ({ contract, banner }) => account && banner && <Lazy key={contract} isQuiet load={banner} props={{ account }} />,
  );
}

function MainTabs() {
  const current = currentTab(shownApps(), useLocation().path);
  return (
    <nav class="main-tabs" aria-label={t("Main")}>
      {mainTabs(shownApps()).map(({ href, name, icon }) => (
        <a key={href} href={href} aria-current={href === current ? "page" : undefined}>
          <Icon name={icon} />
          {name}
        </a>
      ))}
    </nav>
  );
}

export const App = () => (
  <QueryClientProvider client={queries}>
    <LocationProvider>
      <Shell />
    </LocationProvider>
  </QueryClientProvider>
);

function Shell() {
  const { path, url } = useLocation();
  const main = useRef<HTMLElement>(null);
  const shown = useRef(url);
  useEffect(() => {
    // Move the focus so that a screen reader continues at the new page's content.
    if (shown.current !== url) main.current?.focus({ preventScroll: true });
    shown.current = url;
  }, [url]);
  return (
    <>
      <a class="skip" href="#main">
        {t("Skip to content")}
      </a>
      <header>
        <a class="brand" href="/">
          <img src="/icon.svg" alt="" width="28" height="28" /> <span translate={false}>COS GameNet</span>
        </a>
        <MainTabs />
        <AccountBar />
      </header>
      <main ref={main} id="main" tabIndex={-1}>
        <Boundary>
          <Router>
            {[<Route path="/" component={HomePage} />, ...PAGES, <Route default component={OtherPage} />]}
          </Router>
        </Boundary>
        <Toast path={path} />
      </main>
      <Footer />
      {/* A notice can appear at any time, so it comes after the content, which it would otherwise push down. */}
      <div class="notices">
        {isUnavailable.value && (
          <p class="halt" role="alert">
            {t("This site’s server is not responding. Reconnecting…")}
          </p>
        )}
        {network.value?.state === "ready" && <Halts />}
        <Boundary>
          <Banners />
          {path !== "/inbox" && <OpenTables />}
        </Boundary>
      </div>
    </>
  );
}

/** An error boundary that keeps the header working if a page throws, for example on a response that it cannot parse. */
function Boundary({ children }: { readonly children: ComponentChildren }) {
  const [error, reset] = useErrorBoundary() as [unknown, () => void];
  const { url } = useLocation();
  useEffect(() => void (error !== undefined && reset()), [url]);
  if (error === undefined) return <>{children}</>;
  return (
    <section role="alert">
      <h1>{t("Something went wrong")}</h1>
      <p>
        {t("If this happens again, tell the site operator: {error}", {
          error: shorten(String(error), 200),
        })}
      </p>
      <button class="primary" onClick={() => location.reload()}>
        {t("Reload")}
      </button>
    </section>
  );
}
