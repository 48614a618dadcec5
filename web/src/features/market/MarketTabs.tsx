import { t } from "../../ui/language";
import { Tabs } from "../../ui/parts";

export const MarketTabs = () => (
  <Tabs label={t("Market")} of={{ "/market": t("Items"), "/market/names": t("Names") }} />
);
