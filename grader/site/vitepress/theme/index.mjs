// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

import { useData } from "vitepress";
import DefaultTheme from "vitepress/theme-without-fonts";
import { h, onMounted, ref, watch } from "vue";
import "./colours.css";
import "./site.css";

const smallestScale = 0.65; // a diagram shrinks to this scale at most, and scrolls if it is still too wide
let diagramsDrawn = 0;

/**
 * On a phone, a diagram runs from top to bottom, so that none of its boxes is off the screen.
 * @param {string} source
 */
function fitted(source) {
  if (!matchMedia("(max-width: 600px)").matches) return source;
  return source.replace(/^( *(?:direction|flowchart|graph)) LR/gm, "$1 TB");
}

const Diagram = {
  props: ["source"],
  /** @param {{source: string}} props */
  setup(props) {
    const { isDark } = useData();
    const picture = ref("");
    async function draw() {
      const { default: mermaid } = await import("mermaid");
      mermaid.initialize({ startOnLoad: false, theme: isDark.value ? "dark" : "neutral" });
      const source = fitted(decodeURIComponent(props.source));
      picture.value = (await mermaid.render(`diagram-${++diagramsDrawn}`, source)).svg;
    }
    onMounted(draw);
    watch(isDark, draw);
    return () => {
      const width = Number(picture.value.match(/max-width: ([\d.]+)px/)?.[1] ?? 0);
      const style = { "--legible": `${width * smallestScale}px` };
      const forKeyboard = { tabindex: 0, role: "group", "aria-label": "Diagram" }; // the arrow keys scroll it
      return h("div", { class: "diagram", style, ...forKeyboard, innerHTML: picture.value });
    };
  },
};

export default {
  extends: DefaultTheme,
  /** @param {{app: {component(name: string, definition: object): void}}} context */
  enhanceApp({ app }) {
    app.component("Diagram", Diagram);
  },
};
