import type { ComponentChildren, ComponentType } from "preact";
import { currentSite } from "../chain/currentSite";
import type { ConnectedAccount } from "../chain/transact";
import { readyNetwork } from "../chain/networkState";
import { Starting } from "../chain/Starting";
import { Empty, Title } from "../ui/parts";
import { ActionForm } from "../chain/useAction";
import { connectedAccount, requireAccount } from "./connectedAccount";
import type { SendRest } from "./wallets/PartialPayment";
import { Unfinished } from "./wallets/Unfinished";
import { t } from "../ui/language";

export interface AccountProps {
  readonly user: ConnectedAccount;
}

interface FrameProps {
  readonly title: string;
  readonly back?: string;
  /** Lets the user finish a partly sent payment on this page. Other pages link to the wallet. */
  readonly sendRest?: SendRest;
  readonly children?: ComponentChildren;
}

/** Layout for a page that sends transactions. It also lists the connected account's pending transactions. */
export function SiteFrame({ children, title, sendRest, ...link }: FrameProps) {
  const site = currentSite.value;
  const user = connectedAccount.value;
  return (
    <>
      <Title text={title} {...link} />
      <Starting />
      {site === undefined && readyNetwork() !== undefined && <p>{t("This site only offers games.")}</p>}
      {user && <Unfinished key={user.address} user={user} sendRest={sendRest} />}
      {site && <div key={site.network.id}>{children}</div>}
    </>
  );
}

/** Layout for a page that requires a connected account. Its content is remounted whenever the account changes. */
export function AccountFrame({ Content, ...frame }: FrameProps & { readonly Content: ComponentType<AccountProps> }) {
  const user = connectedAccount.value;
  return (
    <SiteFrame {...frame}>
      {user === undefined ? (
        <Empty text={t("Sign in to see your balance, or create an account.")}>
          <SignInButton />
        </Empty>
      ) : (
        <Content key={user.address} user={user} />
      )}
    </SiteFrame>
  );
}

export const SignInButton = () => (
  <ActionForm look="primary" label={t("Sign in or sign up")} action={async () => void (await requireAccount())} />
);
