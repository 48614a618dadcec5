import "./explorer.css";
import type { ComponentType } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { IndexedChain, Supply } from "../../../protocol/api/indexApi";
import { Lazy } from "../shell/Lazy";
import { network } from "../shell/networkState";
import { go, path, query } from "../shell/router";
import { useApi } from "../shell/useApi";
import { BatchPage, BatchesPage } from "./pages/BatchPages";
import { durationOf } from "./format";
import { Known, useKnown } from "./known";
import { MessagePage } from "./pages/MessagePage";
import { MessagesPage } from "./pages/MessagesPage";
import { OperationsPage } from "./pages/OperationsPage";
import { Ago, Staleness, Title, type WithId } from "./parts";
import { AddressPage, ItemPage, LeafPage, SearchPage, TablePage, TransactionPage } from "./pages/ThingPages";
import { TokensPage } from "./pages/TokensPage";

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

const rolesPage = () => import("./pages/RolesPage").then(({ RolesPage }) => RolesPage);
const slashingPage = () => import("./pages/SlashingPage").then(({ SlashingPage }) => SlashingPage);
const validatorsPage = () => import("./pages/ValidatorsPage").then(({ ValidatorsPage }) => ValidatorsPage);
const sessionPage = () => import("./pages/SessionPage").then(({ SessionPage }) => SessionPage);

/** Pages by their path below `/explorer`; `services/site` serves the same ones. */
const PAGES: Readonly<Record<string, ComponentType<WithId>>> = {
  "/": MessagesPage,
  "/batches": BatchesPage,
  "/tokens": TokensPage,
  "/validators": () => <Lazy load={validatorsPage} props={{}} />,
  "/roles": () => <Lazy load={rolesPage} props={{}} />,
  "/operations": OperationsPage,
  "/search": SearchPage,
  "/messages/:id": MessagePage,
  "/batches/:id": BatchPage,
  "/transactions/:id": TransactionPage,
  "/addresses/:id": AddressPage,
  "/leaves/:id": LeafPage,
  "/items/:id": ItemPage,
  "/slashings/:id": ({ id }) => <Lazy load={slashingPage} props={{ id }} />,
  "/tables/:id": TablePage,
  "/sessions/:id": ({ id }) => <Lazy load={sessionPage} props={{ id }} />,
};

export function ExplorerPage() {
  if (network.value?.state !== "ready") return <p class="muted">Waiting for the network…</p>;
  return <Explorer key={network.value.id} />;
}

function Explorer() {
  const [, , kind = "", id = ""] = path.value.toLowerCase().split("/");
  const Page = /^\w*$/.test(id) ? PAGES[`/${kind}${id && "/:id"}`] : undefined;
  const [chains, tokens] = [useApi<IndexedChain[]>("/chains"), useApi<Supply[]>("/tokens", TOKENS_MS)];
  return (
    <div class="explorer">
      <Search />
      <div class="tabs" role="navigation" aria-label="Explorer">
        {Object.entries(TABS).map(([tab, name]) => (
          <a key={tab} href={`/explorer${tab}`} aria-current={path.value === `/explorer${tab}` ? "page" : undefined}>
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
          <div class="page" key={path.value + query.value}>
            {Page ? <Page id={id} /> : <Title text="There is no such page" />}
          </div>
        </Known.Provider>
      )}
    </div>
  );
}

function Search() {
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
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
    go(`/explorer/search?q=${encodeURIComponent(field.current?.value.trim() ?? "")}`);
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
