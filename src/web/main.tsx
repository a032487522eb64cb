import { effect } from "@preact/signals";
import { render } from "preact";
import { type Sent, sentIn } from "./link.js";
import { open, STARTER } from "./state/changes.js";
import { shown } from "./state/player.js";
import { Page } from "./view/page.js";

const given: Sent = JSON.parse(document.getElementById("given")!.textContent) ?? { setting: STARTER };
const openAddress = () => open(async () => (location.hash ? sentIn(location.hash) : given), given.setting);

openAddress();
addEventListener("hashchange", openAddress);
effect(() => {
  document.title = shown.value?.title ? `${shown.value.title} · hasim` : "hasim";
});
render(<Page />, document.getElementById("page")!);
