import { QueryClientProvider } from "@tanstack/preact-query";
import type { ComponentChildren } from "preact";
import { useEffect, useErrorBoundary, useRef } from "preact/hooks";
import { LocationProvider, Route, Router, useLocation, useRoute } from "preact-iso/router";
import { AccountBar } from "./AccountBar";
import { chatNote } from "../account/chatAccount";
import { OpenTables } from "../features/play/OpenTables";
import { Home } from "../features/play/pages/Home";
import { SavingsWatch } from "../features/people/savings/SavingsWatch";
import { Icon } from "../ui/Icon";
import { Toast } from "../ui/Toast";
import { Halts } from "./Halts";
import { Lazy } from "../ui/Lazy";
import { isUnavailable, network } from "../chain/networkState";
import { NoSuchPage } from "../ui/NoSuchPage";
import { queries } from "../chain/queries";
import { ROUTES } from "./routes";
import { LANGUAGES, choose, language } from "../ui/settings";
import { t } from "../ui/language";

const TABS = [
  { href: "/", name: t("Play"), icon: "play", paths: /^\/($|play|table)/ },
  { href: "/world", name: t("World"), icon: "world", paths: /^\/(world|files|complaints)/ },
  { href: "/market", name: t("Market"), icon: "market", paths: /^\/market/ },
  { href: "/earn", name: t("Earn"), icon: "earn", paths: /^\/(earn|govern|polls|cover)/ },
  { href: "/wallet", name: t("Wallet"), icon: "wallet", paths: /^\/(wallet|swap|pay)/ },
  { href: "/explorer", name: t("Explorer"), icon: "explorer", paths: /^\/(explorer|attestations)/ },
] as const;

const PAGES = Object.entries(ROUTES).map(([pattern, load]) => {
  function Page() {
    const { path, params } = useRoute();
    return <Lazy key={path} load={load} props={{ id: params.id ?? "" }} />;
  }
  return <Route key={pattern} path={pattern} component={Page} />;
});

const notice = async () => (await import("../features/friends/Notice")).Notice;
/** The shell is not rendered again for each change of what was read. */
const ChatNotice = () => (chatNote() === null ? null : <Lazy isQuiet load={notice} props={{}} />);
/** The router matches whole parts of a path only, so the page of a name is found here. */
function OtherPage() {
  const [[, id], load] = [/^\/@([^/]+)$/.exec(useRoute().path) ?? [], ROUTES["/@:id"]];
  return id && load ? <Lazy key={id} load={load} props={{ id }} /> : <NoSuchPage />;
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
  const [main, shown] = [useRef<HTMLElement>(null), useRef(url)];
  useEffect(() => {
    // A screen reader goes on at the new page.
    if (shown.current !== url) main.current?.focus({ preventScroll: true });
    shown.current = url;
  }, [url]);
  return (
    <>
      <a class="skip" href="#main">
        {t("Skip to content")}
      </a>
      <header>
        <a class="brand" href="/" translate={false}>
          <img src="/icon.svg" alt="" width="28" height="28" /> COS GameNet
        </a>
        <nav class="main-tabs" aria-label={t("Main")}>
          {TABS.map(({ href, name, icon, paths }) => (
            <a key={href} href={href} aria-current={paths.test(path) ? "page" : undefined}>
              <Icon name={icon} />
              {name}
            </a>
          ))}
        </nav>
        <AccountBar />
        <ChatNotice />
      </header>
      {isUnavailable.value && (
        <p class="halt" role="alert">
          {t(
            "This site’s server does not answer. Your coins and moves are kept, and this page connects again by itself.",
          )}
        </p>
      )}
      {network.value?.state === "ready" && <Halts />}
      <main ref={main} id="main" tabIndex={-1}>
        <Boundary>
          <SavingsWatch />
          <OpenTables />
          <Router>{[<Route path="/" component={Home} />, ...PAGES, <Route default component={OtherPage} />]}</Router>
        </Boundary>
        <Toast path={path} />
      </main>
      <Footer />
    </>
  );
}

function Footer() {
  const now = network.value;
  const others = Object.entries(LANGUAGES).filter(([tag]) => tag !== language());
  return (
    <footer>
      <span>
        {now?.name} {now?.state === "ready" && now.isTestnet && t("(coins here are for trying, and worth nothing)")}
      </span>
      <a href="/explorer/roles">{t("Risks")}</a>
      <a href="/explorer/operations">{t("Status")}</a>
      <a href="/friends">{t("Friends")}</a>
      <a href="/account">{t("Settings")}</a>
      <a href="/licences.txt" target="_blank">
        {t("Licences")}
      </a>
      {others.map(([tag, name]) => (
        <button key={tag} class="plain" lang={tag} onClick={() => choose("language", tag)}>
          {name}
        </button>
      ))}
    </footer>
  );
}

/** Keeps the header working if a page throws, as on an answer that it cannot read. */
function Boundary({ children }: { readonly children: ComponentChildren }) {
  const [error, reset] = useErrorBoundary() as [unknown, () => void];
  const { url } = useLocation();
  useEffect(() => void (error !== undefined && reset()), [url]);
  if (error === undefined) return <>{children}</>;
  return (
    <section role="alert">
      <h1>{t("This page has failed.")}</h1>
      <p>
        {t("Your coins and moves are kept. If it fails again, tell the site’s operator: {error}", {
          error: String(error).slice(0, 200),
        })}
      </p>
      <button class="primary" onClick={() => location.reload()}>
        {t("Load it again")}
      </button>
    </section>
  );
}
