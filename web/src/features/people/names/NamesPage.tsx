import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { Page } from "../../../../../protocol/api/indexerApi";
import type { IndexedName } from "../../../../../protocol/apps/people/namesApi";
import { labelsOf } from "../../../../../protocol/names";
import { generatedName } from "../../../../../protocol/api/generatedName";
import { shownName } from "../../../../../protocol/api/shownName";
import { connectedAccount, requireAccount } from "../../../account/connectedAccount";
import { SiteFrame, type AccountProps } from "../../../account/AccountFrame";
import { currentSite } from "../../../chain/currentSite";
import { holderOfName, likenessOf, parseName } from "./names";
import type { Site } from "../../../chain/site";
import { MarketTabs } from "../../market/MarketTabs";
import { useApi, useCachedQuery } from "../../../chain/queries";
import { TextField } from "../../../ui/fields";
import { i18n, t } from "../../../ui/language";
import { Age, Badge, Row, Section, Skeleton } from "../../../ui/parts";
import { amountText } from "../../../ui/text";
import { ActionForm, Failure } from "../../../chain/useAction";
import { TYPING_MS } from "../../../account/AccountField";
import { noteName } from "../../../account/knownNames";
import { FREE_NAMES, begunPurchase, buyName, priceOf, primaryOf, showName, takeFreeName } from "./takeName";
import { SpendableBalance } from "../../../account/spendable";

/** Marketplace page where users claim free names, buy names and choose their primary name. */
export function NamesPage() {
  const site = currentSite.value;
  return (
    <SiteFrame title={t("Market")}>
      <MarketTabs />
      {site && <Names site={site} />}
    </SiteFrame>
  );
}

function Names({ site }: { readonly site: Site }) {
  const user = connectedAccount.value;
  const address = user?.address;
  const typed = useSignal((user && begunPurchase(user)?.label) ?? "");
  const settled = useSignal(typed.value);
  const text = typed.value;
  useEffect(() => {
    const timer = setTimeout(() => {
      settled.value = text;
    }, TYPING_MS);
    return () => clearTimeout(timer);
  }, [text]);
  const { value: domain, failure } = useCachedQuery("free names", () => FREE_NAMES.domainOf(site));
  const isUnavailable = domain === undefined && failure !== undefined && failure !== "NOT_FOUND";
  const read = async (): Promise<string> => {
    if (address === undefined) return "";
    const name = await primaryOf(site, address);
    noteName(address, name);
    return name;
  };
  const shown = useCachedQuery(`shown name ${address}`, read, { topics: [address], keepsLast: true }).value;
  const free = shown === "" ? domain : undefined;
  return (
    <div class="column">
      <SpendableBalance token={site.cos} />
      <TextField label={t("Search for a name")} value={typed} placeholder={t("a to z, digits and hyphens")} />
      {text.trim() !== "" && text === settled.value ? (
        <Offers site={site} text={text} free={free} shown={shown} />
      ) : (
        <p class="muted">
          {t("A registered name replaces your generated one, and others can send payments to it. It never expires.")}{" "}
          {free && t("Names ending in @{free} are free and need no gas.", { free })}
        </p>
      )}
      {isUnavailable && <p role="status">{t("Free names are unavailable right now. Retrying automatically.")}</p>}
      {user && shown !== undefined && <Own key={address} user={user} shown={shown} />}
    </div>
  );
}

interface OfferProps {
  readonly site: Site;
  /** The domain under which the user can claim a free name, if any. */
  readonly free: string | undefined;
  /** The user's primary name in ENS form. */
  readonly shown: string | undefined;
}

/** Lists the names that match the search text, or explains why the text is not a valid name. */
function Offers({ text, ...offer }: OfferProps & { readonly text: string }) {
  let name: string;
  try {
    name = parseName(text);
  } catch (error) {
    return <Failure problem={(error as Error).message} />;
  }
  const [label, domain] = labelsOf(name);
  const names = domain === undefined && offer.free ? [`${label}.${offer.free}.cos`, name] : [name];
  return (
    <ul class="rows">
      {names.map((each) => (
        <Offer key={each} name={each} {...offer} />
      ))}
    </ul>
  );
}

function Offer({ site, name, free, shown }: OfferProps & { readonly name: string }) {
  const [label = "", domain] = labelsOf(name);
  const user = connectedAccount.value;
  const isWaiting = useSignal(false);
  const read = () => Promise.all([holderOfName(site, name), priceOf(site, label), likenessOf(site, name)]);
  const query = useCachedQuery(`name ${name}`, read);
  const title = <span translate={false}>{shownName(name)}</span>;
  if (query.value === undefined) {
    return (
      <Row
        title={title}
        detail={query.failure ? t("The chain is not responding. Retrying automatically.") : <Skeleton />}
      />
    );
  }
  const [owner, price, likeness] = query.value;
  if (user && owner === user.address) return <Held user={user} name={name} shown={shown} />;
  if (owner !== undefined) {
    return <Row title={title} detail={<a href={`/players/${owner}`}>{t("This name is taken.")}</a>} />;
  }
  if (domain !== undefined && domain !== free) {
    return <Row title={title} detail={t("Only the owner of @{domain} can issue this name.", { domain })} />;
  }
  const done = t("{name} is yours", { name: shownName(name) });
  const take = async (): Promise<string> => takeFreeName(await requireAccount(), name).then(() => done);
  const buy = async (): Promise<string> => {
    await buyName(await requireAccount(), label, () => {
      isWaiting.value = true;
    }).finally(() => {
      isWaiting.value = false;
    });
    return done;
  };
  const isBegun = user !== undefined && domain === undefined && begunPurchase(user)?.label === label;
  const state = isWaiting.value
    ? t("Waiting ten seconds to protect your purchase from front-running.")
    : (likeness ?? (isBegun ? t("You have started buying this name.") : t("This name is available.")));
  return (
    <Row
      title={title}
      detail={
        <span key={state} role="status">
          {state}
        </span>
      }
    >
      {domain === undefined ? (
        <ActionForm
          label={t("Buy for {price}", { price: amountText(price, site.cos) })}
          action={buy}
          look={free ? undefined : "primary"}
        />
      ) : (
        <ActionForm label={t("Claim for free")} action={take} look="primary" />
      )}
    </Row>
  );
}

function Held({ user, name, shown }: AccountProps & Pick<OfferProps, "shown"> & { readonly name: string }) {
  const text = shownName(name);
  const label = t("Set as primary");
  const action = () => showName(user, name, label).then(() => t("Others now see you as {text}", { text }));
  return (
    <Row
      title={
        <a href={`/@${text.replace(/^@/, "")}`} translate={false}>
          {text}
        </a>
      }
      detail={t("You own this name.")}
    >
      {name === shown ? <Badge word="active" text={t("primary")} /> : <ActionForm label={label} action={action} />}
    </Row>
  );
}

/**
 * Lists the account's names, with the primary name first. Anyone can transfer any number of names to an account, so the
 * list may be incomplete. Every name can also be found through the search field.
 */
function Own({ user, shown }: AccountProps & { readonly shown: string }) {
  const query = useApi<Page<IndexedName>>(`/players/${user.address.toLowerCase()}/names`);
  const names = [...new Set([shown, ...(query.value?.rows ?? []).map(({ name }) => name)])].filter(Boolean);
  if (names.length === 0) return null;
  const label = t("Remove primary name");
  const text = generatedName(user.address, i18n.locale);
  const hide = () => showName(user, undefined, label).then(() => t("Others now see you as {text}", { text }));
  return (
    <Section title={t("Your names")}>
      <ul class="rows">
        {names.map((name) => (
          <Held key={name} user={user} name={name} shown={shown} />
        ))}
      </ul>
      <Age of={query} source={t("The indexer")} />
      {query.value?.next && <p class="muted">{t("You own more names. Search above to find one.")}</p>}
      {shown !== "" && <ActionForm look="plain" label={label} action={hide} />}
    </Section>
  );
}
