<#-- texts/ has the text of each licence. notices/GROUP.txt has the notices that the jars of a group lack. -->
<#assign rule = ""?right_pad(100, "=") groups = []>
Third-party software in node.jar

Election is licensed under the Apache License 2.0, which is in the file LICENSE beside this one. node.jar also
contains the libraries below. The list is followed by further notices and by the text of each licence. If the jar of
a library has licence or notice files of its own, they are in a directory beside this file.

Each entry has the licences and the project that the library's POM names. Where it names several licences, the
library's own files say whether you may choose.

The source code of each library, including those under the MPL or the EPL, is available under its licence from its
project. Maven Central has it too, under the same coordinates with the classifier "sources". We change no source;
Quarkus adapts some classes when it builds the jar.

The simulator's raft-figure-16.csv is read off a figure in D. Ongaro, "Consensus: Bridging Theory and Practice",
Stanford 2014 (CC BY).

${rule}
Libraries
${rule}
<#list dependencyMap as entry>
<#assign library = entry.getKey() id = "${library.groupId}:${library.artifactId}:${library.version}">
<#list entry.getValue() as licence>
<#if !.get_optional_template("texts/${licence}.txt", {"parse": false}).exists>
<#stop "${id} has the licence '${licence}', which has no text; add the name to licenseMerges in distribution/pom.xml, or the text to distribution/src/main/licenses/texts">
</#if>
</#list>
<#if !groups?seq_contains(library.groupId)><#assign groups += [library.groupId]></#if>

${id}
  licence: ${entry.getValue()?sort?join(", ")}
<#if library.url??>
  project: ${library.url}
</#if>
</#list>
<#list groups as group>
<#assign notice = .get_optional_template("notices/${group}.txt", {"parse": false, "encoding": "UTF-8"})>
<#if notice.exists>

${rule}
Notices of ${group}
${rule}

<@notice.include/>
</#if>
</#list>
<#list licenseMap as entry>
<#if entry.getValue()?has_content>

${rule}
Text of ${entry.getKey()}
${rule}

<#include "texts/${entry.getKey()}.txt" parse=false encoding="UTF-8">
</#if>
</#list>
