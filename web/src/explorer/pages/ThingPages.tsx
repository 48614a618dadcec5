import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { itemOf, readAssetId } from "../../../../protocol/game/assetId";
import type {
  IndexedBalance,
  IndexedBatch,
  IndexedEvent,
  IndexedLeaf,
  IndexedPosition,
  Match,
  Page,
} from "../../../../protocol/api/indexApi";
import { BATCH_MEANINGS } from "./BatchPages";
import { Events, Values } from "../Events";
import { COS, amountOf, chainName, coinOn, wordsOf } from "../format";
import { useKnown } from "../known";
import { List } from "../List";
import { NotPosted } from "../NotPosted";
import { Matches, pagesOf, searchPath } from "../Search";
import { readyNetwork, server } from "../../shell/networkState";
import { SOON_MS, MINUTE_MS, useReading } from "../../shell/readings";
import { askLayer1 } from "../../play/layer1";
import { Messages } from "./MessagesPage";
import { Address, Ago, At, Status, Details, Link, NotKnown, Read, type WithId } from "../parts";
import { Title } from "../../ui/parts";
import { Equation } from "./TokensPage";
import { momentText } from "../../ui/text";

export function SearchPage() {
  const text = useLocation().query.q ?? "";
  return (
    <Read<Match[]> path={searchPath(text)} what="thing">
      {(matches) => <Results matches={matches} text={text} />}
    </Read>
  );
}

function Results({ matches, text }: { readonly matches: readonly Match[]; readonly text: string }) {
  const { route } = useLocation();
  const pages = pagesOf(text, matches);
  const [only, ...others] = new Set(pages.map(({ href }) => href));
  useEffect(() => void (only !== undefined && others.length === 0 && route(only, true)), [only]);
  if (only === undefined) return <NotKnown what="thing" />;
  return (
    <>
      <Title text="This may mean" id={text} />
      <Matches pages={pages} />
    </>
  );
}

export function AddressPage({ id }: WithId) {
  const { chains, tokens, nameOf, tokenOf } = useKnown();
  if (!/^0x[0-9a-f]{40}$/.test(id)) return <NotKnown what="address" />;
  const names = chains.flatMap(({ chainId, contracts }) =>
    Object.keys(contracts)
      .filter((contract) => contracts[contract] === id)
      .map((contract) => `${contract} on ${nameOf(chainId)}`),
  );
  const token = tokens.find(({ contracts }) => contracts.some(({ address }) => address === id));
  return (
    <>
      <Title text={names.join(", ") || (token ? `Token ${token.symbol}` : "Address")} id={id} />
      <Coins id={id} />
      {token && <Equation {...token} />}
      <List<IndexedBalance>
        title="Tokens"
        path={`/addresses/${id}/balances`}
        isOptional
        columns={{
          Balance: ({ chainId, token, amount }) => amountOf(amount, tokenOf(chainId, token)),
          Chain: ({ chainId }) => nameOf(chainId),
          Token: ({ token }) => <Address id={token} />,
        }}
      />
      <List<IndexedLeaf>
        title="On layer 2"
        path={`/addresses/${id}/leaves`}
        isOptional
        columns={{
          What: ({ index, kind }) => (
            <Link to="leaves" id={index}>
              {wordsOf(kind)} {index}
            </Link>
          ),
          Details: ({ fields }) => <Values of={fields} chainId={0} />,
          State: ({ claimed, batch }) =>
            claimed ? (
              <Status word="paid" />
            ) : (
              <>
                since{" "}
                <Link to="batches" id={batch}>
                  batch {batch}
                </Link>
              </>
            ),
        }}
      />
      <Positions id={id} />
      <Messages filter={`?address=${id}`} isOptional />
      <Events title="History" filter={`address=${id}`} />
    </>
  );
}

function Coins({ id }: WithId) {
  const read = () => askLayer1(server, "eth_getBalance", [id, "latest"]);
  const { value, failure } = useReading(`balance ${id}`, read, { topics: [id] });
  if (value === undefined) return failure === undefined && <p class="muted loading">Loading…</p>;
  const [amount, chain] = [amountOf(`${BigInt(value)}`, coinOn()), chainName(readyNetwork()?.chainId ?? 0)];
  return <p class="lead">{`It has ${amount} on ${chain}.`}</p>;
}

function InBatch({ number }: { readonly number: number }) {
  return (
    <Read<IndexedBatch> path={`/batches/${number}`}>
      {({ status, finalAt }) => (
        <p>
          <Link to="batches" id={number}>
            Batch {number}
          </Link>{" "}
          is <Status word={status} /> {BATCH_MEANINGS[status]}{" "}
          {status !== "final" && finalAt && (
            <>
              Final <Ago time={finalAt} />.
            </>
          )}
        </p>
      )}
    </Read>
  );
}

export function TransactionPage({ id }: WithId) {
  const { nameOf } = useKnown();
  return (
    <Read<Page<IndexedEvent>> path={`/events?transaction=${id}&limit=1`} what="transaction">
      {({ rows: [event] }) =>
        event === undefined ? (
          <>
            <NotPosted what="transaction" path={`/rollup/transactions/${id}`} />
            <p>A transaction that failed, or that concerns none of this network’s contracts, is not shown here.</p>
          </>
        ) : (
          <>
            <Title text={`Transaction on ${nameOf(event.chainId)}`} id={id} />
            {event.chainId === 0 ? (
              <InBatch number={event.block} />
            ) : (
              <p>
                <Status word="final" /> in block {event.block}, {momentText(event.time)}
              </p>
            )}
            <Events title="What it did" filter={`transaction=${id}`} isWhole />
          </>
        )
      }
    </Read>
  );
}

export function LeafPage({ id }: WithId) {
  return (
    <Read<IndexedLeaf> path={`/leaves/${id}`} what="account, item or exit" everyMs={(leaf) => (leaf ? MINUTE_MS : 3 * SOON_MS)} otherwise={<NotPosted what="account, item or exit" path={`/rollup/leaves/${id}`} />}>
      {({ kind, index, owner, fields, batch, claimed }) => (
        <>
          <Title text={`${wordsOf(kind)} ${index} on layer 2`} />
          <InBatch number={batch} />
          <Details
            of={{
              Owner: owner && <Address id={owner} />,
              Content: <Values of={fields} chainId={0} isWhole />,
              "Claimed on layer 1": claimed ? (
                <At place={claimed} />
              ) : (
                kind.endsWith("Exit") &&
                "Not yet: anybody can claim it once its batch is final. Its receiver may have been paid in advance."
              ),
            }}
          />
          <Events title="History" filter={`subject=leaf:${index}`} />
        </>
      )}
    </Read>
  );
}

export function ItemPage({ id }: WithId) {
  const asset = /^\d{1,78}$/.test(id) ? readAssetId(BigInt(id)) : undefined;
  if (asset === undefined) return <NotKnown what="item" />;
  const { gameId, kind, number, serial, unique, bound } = asset;
  const item = itemOf(BigInt(id));
  return (
    <Read<Page<IndexedEvent>> path={`/events?subject=item:${item}&name=ItemDefined`}>
      {({ rows: [defined] }) =>
        defined === undefined ? (
          <NotKnown what="item" />
        ) : (
          <>
            <Title text={`Item ${number} of game ${gameId}`} id={id} />
            <Details
              of={{
                Kind: [kind, unique ? "each piece unique" : "all pieces alike", bound ? "bound to its holder" : t("transferable")].join(", "),
                Piece: serial > 0n && (
                  <>
                    {`${serial}`} of{" "}
                    <Link to="items" id={item}>
                      this item
                    </Link>
                  </>
                ),
                Defined: <At place={defined} />,
                Description: <bdi>{String(defined.args.uri)}</bdi>,
              }}
            />
            <Events title="History" filter={`subject=item:${id}`} />
          </>
        )
      }
    </Read>
  );
}

export const TablePage = ({ id }: WithId) => (
  <>
    <Title text={`Table ${id}`} />
    <Events title="Games at this table" filter={`subject=table:${id}`} />
  </>
);

function Positions({ id }: WithId) {
  return (
    <List<IndexedPosition>
      title="Positions"
      path={`/addresses/${id}/positions`}
      isOptional
      columns={{
        Position: ({ contract, id, isCore, amount = "0" }) =>
          ({
            NodeStaking: isCore ? `Core node ${id}` : `Cellular node ${id}`,
            COSStaking: `Pledge ${id} of ${amountOf(amount, COS)}`,
            Delegation: (
              <>
                Delegation to <Address id={id} />
              </>
            ),
          })[contract],
        State: ({ isClosed }) => <Status word={isClosed ? "closed" : "open"} />,
        "Term ends": ({ end }) => (end ? momentText(end) : "no term"),
      }}
    />
  );
}
