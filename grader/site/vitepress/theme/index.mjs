// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

import { useData } from "vitepress";
import DefaultTheme from "vitepress/theme-without-fonts";
import { h, onMounted, ref, watch } from "vue";
import "./colours.css";
import "./site.css";

const smallestScale = 0.65; // a diagram shrinks to this scale at most, and scrolls if it is still too wide
const boxes = { minNodeWidth: 0, wrappingWidth: 200 }; // as wide as their labels, which wrap only if they are long
const sizes = { flowchart: boxes, state: boxes, themeVariables: { fontSize: "16px" } }; // the dark theme has 14px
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
    const picture = ref({ svg: "", width: 0 });
    async function draw() {
      const { default: mermaid } = await import("mermaid");
      mermaid.initialize({ theme: isDark.value ? "dark" : "neutral", ...sizes });
      const source = fitted(decodeURIComponent(props.source));
      const { svg, width } = await mermaid.render(`diagram-${++diagramsDrawn}`, source);
      // Mermaid's role "img" would hide the labels from screen readers.
      picture.value = { svg: svg.replace('role="img"', 'role="graphics-document document"'), width };
    }
    onMounted(draw);
    watch(isDark, draw);
    return () => {
      const { svg, width } = picture.value;
      const style = { "--legible": `${width * smallestScale}px` };
      const forKeyboard = { tabindex: 0, role: "group", "aria-label": "Diagram" }; // the arrow keys scroll it
      return h("div", { class: "diagram", style, ...forKeyboard, innerHTML: svg });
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
