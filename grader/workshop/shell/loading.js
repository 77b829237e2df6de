// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Says that a page has failed to load, and offers to try again. It is a classic script without imports, and comes first
// in the page, so it still runs when a module or a style sheet fails to load. A script whose data fails to load sends
// the event "loadingfailed".
{
  const sentences = {
    en: { lost: "This page could not be loaded completely. Check your connection.", retry: "Try again",
      disk: "This game must come from a web server. Serve its folder, for instance with: python3 -m http.server" },
    zh: { lost: "页面没有加载完整，请检查网络连接。", retry: "重试",
      disk: "这个游戏必须通过 Web 服务器打开。请为它所在的文件夹启动一个服务器，例如：python3 -m http.server" },
  };

  const showFailure = (needsServer = false) => {
    if (document.readyState === "loading") return addEventListener("DOMContentLoaded", () => showFailure(needsServer));
    if (document.getElementById("loading-failed")) return;
    const isChinese = [document.documentElement.lang, navigator.language].some((tag) => tag.startsWith("zh"));
    const words = sentences[isChinese ? "zh" : "en"];
    const banner = Object.assign(document.createElement("p"), { id: "loading-failed", className: "banner bad" });
    const retry = Object.assign(document.createElement("button"), { textContent: words.retry });
    retry.addEventListener("click", () => location.reload());
    banner.setAttribute("role", "alert");
    banner.append(needsServer ? words.disk : words.lost, " ", retry);
    document.body.prepend(banner);
    document.getElementById("waiting")?.remove();
  };

  // Error events of elements do not bubble, so this listener uses the capture phase.
  addEventListener("error", ({ target }) => {
    if (target instanceof HTMLScriptElement) showFailure(target.type === "module" && location.protocol === "file:");
    if (target instanceof HTMLLinkElement && target.rel === "stylesheet") showFailure();
  }, true);
  addEventListener("loadingfailed", () => showFailure());
}
