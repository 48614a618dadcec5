import "./explorer.css";
import type { ComponentChildren, ComponentType } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { IndexedChain, Supply } from "../../../protocol/api/indexApi";
import { useLocation } from "preact-iso/router";
import { network } from "../shell/networkState";
import { NoSuchPage } from "../shell/NoSuchPage";
import { useApi } from "../shell/useApi";
import { durationOf } from "./format";
import { Known, useKnown } from "./known";
import { Ago, Staleness, type WithId } from "./parts";

const TOKENS_MS = 5_000;
/** Age from which the last block that was read is pointed out. */
const OLD_SECONDS = 120;

const TABS = {
  "": "Messages",
  "/batches": "Layer 2",
  "/tokens": "Tokens",
  "/validators": "Validators",
  "/roles": "Roles",
  "/operations": "Operations",
};

/** Puts a page into the explorer's frame: the search, the tabs, and the chains and tokens by which it names things. */
export const inExplorer =
  (Page: ComponentType<WithId>) =>
  ({ id }: WithId) => {
    if (!/^\w*$/.test(id)) return <NoSuchPage />;
    if (network.value?.state !== "ready") return <p class="muted">Waiting for the network…</p>;
    return (
      <Explorer key={network.value.id}>
        <Page id={id.toLowerCase()} />
      </Explorer>
    );
  };

function Explorer({ children }: { readonly children: ComponentChildren }) {
  const { path, url } = useLocation();
  const [chains, tokens] = [useApi<IndexedChain[]>("/chains"), useApi<Supply[]>("/tokens", TOKENS_MS)];
  return (
    <div class="explorer">
      <Search />
      <div class="tabs" role="navigation" aria-label="Explorer">
        {Object.entries(TABS).map(([tab, name]) => (
          <a key={tab} href={`/explorer${tab}`} aria-current={path === `/explorer${tab}` ? "page" : undefined}>
            {name}
          </a>
        ))}
        <a href="/openapi.json" target="_blank">
          API
        </a>
      </div>
      <Staleness of={chains.failure === undefined ? tokens : chains} />
      {chains.value && tokens.value && (
        <Known.Provider value={{ chains: chains.value, tokens: tokens.value }}>
          <Freshness />
          <div class="page" key={url}>
            {children}
          </div>
        </Known.Provider>
      )}
    </div>
  );
}

function Search() {
  const { route } = useLocation();
  const field = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    const focus = (event: KeyboardEvent): void => {
      if (
        event.key !== "/" ||
        event.ctrlKey ||
        event.metaKey ||
        document.activeElement?.matches("input, textarea, select")
      )
        return;
      event.preventDefault();
      field.current?.focus();
      field.current?.select();
    };
    addEventListener("keydown", focus);
    return () => removeEventListener("keydown", focus);
  }, []);
  const submit = (event: Event): void => {
    event.preventDefault();
    route(`/explorer/search?q=${encodeURIComponent(field.current?.value.trim() ?? "")}`);
  };
  return (
    <form role="search" onSubmit={submit}>
      <input
        ref={field}
        type="search"
        required
        maxLength={100}
        aria-label="Search"
        aria-keyshortcuts="/"
        placeholder="Message, transaction, address, batch, table, item or token"
      />
      <button>Search</button>
    </form>
  );
}

/** Says how far each chain is read. */
function Freshness() {
  const { chains, now } = useKnown();
  return (
    <p class="freshness">
      {chains.map(({ name, read }) =>
        read && now - read.time < OLD_SECONDS ? (
          <span class="muted">
            {name}: block {read.block}, <Ago time={read.time} />
          </span>
        ) : (
          <span class="problem">
            {name}: {read ? `all that is shown is ${durationOf(now - read.time)} old` : "not read yet"}
          </span>
        ),
      )}
    </p>
  );
}
