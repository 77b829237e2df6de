// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The links of std::map, std::set and std::list are written by functions of libstdc++.so, which is
// not instrumented. These wrappers report the writes to the explorer, so that it can detect races
// on them and undo them after the execution.
#include <list>
#include <map>

#include "../fibers.hpp"
#include "../heap.hpp"
#include "../memory.hpp"
#include "../restore.hpp"
#include "interpose.hpp"

using namespace testkit::explore;
using TreeNode = std::_Rb_tree_node_base;
using ListNode = std::__detail::_List_node_base;

namespace {

// Saves every node of the tree in the undo log (restore.hpp), because rebalancing may write to any
// of them. save() skips the nodes that do not outlive the execution.
void save_tree(const TreeNode* node) {
  if (node == nullptr) return;
  for_words(node, sizeof(TreeNode),
            [](Address at, ByteMask bytes) { save(word_at(at), bytes, false); });
  save_tree(node->_M_left);
  save_tree(node->_M_right);
}

void announce_tree(TreeNode& header, const void* caller) {
  if (!is_watched()) return;
  use_memory(&header, sizeof header, Act::write, caller);
  if (!is_in_arena(&header) && !is_on_a_stack(&header)) save_tree(header._M_parent);
}

// Reports writes to both pointers that link `node` with the node before it.
void announce_link(ListNode* node, const void* caller) {
  use_memory(&node->_M_prev, sizeof(void*), Act::write, caller);
  use_memory(&node->_M_prev->_M_next, sizeof(void*), Act::write, caller);
}

}  // namespace

// Each symbol that is wrapped below must also be in the --wrap list of grader/cmake/library.cmake.
#define PATINA_WRAPPED(result, name, symbol, parameters) \
  result real_##name parameters asm("__real_" symbol);   \
  result wrap_##name parameters asm("__wrap_" symbol);   \
  result wrap_##name parameters

namespace testkit::explore {

PATINA_WRAPPED(void, tree_insert,
               "_ZSt29_Rb_tree_insert_and_rebalancebPSt18_Rb_tree_node_baseS0_RS_",
               (bool is_left, TreeNode* node, TreeNode* parent, TreeNode& header)) {
  announce_tree(header, PATINA_CALLER);
  real_tree_insert(is_left, node, parent, header);
}

PATINA_WRAPPED(TreeNode*, tree_erase,
               "_ZSt28_Rb_tree_rebalance_for_erasePSt18_Rb_tree_node_baseRS_",
               (TreeNode * node, TreeNode& header)) {
  announce_tree(header, PATINA_CALLER);
  return real_tree_erase(node, header);
}

PATINA_WRAPPED(void, list_hook, "_ZNSt8__detail15_List_node_base7_M_hookEPS0_",
               (ListNode * node, ListNode* position)) {
  announce_link(position, PATINA_CALLER);
  real_list_hook(node, position);
}

PATINA_WRAPPED(void, list_unhook, "_ZNSt8__detail15_List_node_base9_M_unhookEv",
               (ListNode * node)) {
  for (ListNode* const end : {node, node->_M_next}) announce_link(end, PATINA_CALLER);
  real_list_unhook(node);
}

PATINA_WRAPPED(void, list_transfer, "_ZNSt8__detail15_List_node_base11_M_transferEPS0_S1_",
               (ListNode * position, ListNode* first, ListNode* last)) {
  for (ListNode* const end : {position, first, last}) announce_link(end, PATINA_CALLER);
  real_list_transfer(position, first, last);
}

}  // namespace testkit::explore
