import type { InboxEntry } from "../../chain/webApps";
import { Icon } from "../../ui/Icon";
import { Card } from "../../ui/parts";

/** Shows an inbox entry in a `<ul class="cards">`. */
export const EntryCard = ({ entry: { href, title, detail } }: { readonly entry: InboxEntry }) => (
  <Card href={href} picture={<Icon name="bell" />} title={<bdi>{title}</bdi>} detail={detail} />
);
