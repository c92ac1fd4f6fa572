/* sources 0b056911930a0ac74c1ba73762922ccbb0f0c7b2c2df8ec603a326d0251b4937

three
The MIT License

Copyright © 2010-2026 three.js authors

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in
all copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN
THE SOFTWARE.

uplot
The MIT License (MIT)

Copyright (c) 2022 Leon Sorokin

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in
all copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN
THE SOFTWARE. */
"use strict";(()=>{var Fl=class{constructor(t,e,n){this.session=t;this.panel=e;this.showPanel=n;addEventListener("hashchange",()=>{location.hash.slice(1)!==this.written&&(this.open(),this.apply())})}session;panel;showPanel;timer=0;written="";open(){let t=this.read(),[e,n]=this.session.backend.initial,s=t.get("run")??e,r=t.get("with")??(t.has("run")?void 0:n),o=[s,r].filter(a=>a!==void 0);o.join()!==this.session.wanted.join()&&this.session.open(o)}apply(){let t=this.read(),{session:e}=this,n=e.runs[0]?.header,s=l=>{let c=Number.parseFloat(t.get(l)??"");return Number.isFinite(c)?c:null},r=s("speed");r!==null&&r>0&&e.setSpeed(r);let o=s("t");o!==null&&(e.play(!1),e.seek(o));for(let l of["agent","task"]){let c=n?.[`${l}s`].indexOf(t.get(l)??"")??-1;c>=0&&e.select({run:0,kind:l,index:c})}let a=t.get("panel");a!==null&&this.showPanel(a)}update(){clearTimeout(this.timer),this.timer=setTimeout(()=>{this.session.isPlaying||this.write()},400)}write(){let{session:t}=this,{runs:e,selection:n,backend:s}=t;if(e.length>0){let r=[["run",t.wanted[0]===s.initial[0]?null:t.wanted[0]],["with",t.wanted[1]===s.initial[1]?null:t.wanted[1]],["t",String(Number(t.time.toPrecision(9)))],["speed",String(t.speed)],[n?.kind??"",n&&e[n.run]?.header[`${n.kind}s`][n.index]],["panel",this.panel()]];this.written=r.filter(([,o])=>o).map(([o,a])=>`${o}=${encodeURIComponent(a)}`).join("&"),history.replaceState(null,"",`#${this.written}`)}return location.href}read(){return new URLSearchParams(location.hash.slice(1))}};var Wy={u8:Uint8Array,u16:Uint16Array,u32:Uint32Array,i32:Int32Array,f32:Float32Array,f64:Float64Array};var _s=class extends Error{},la=class i{constructor(t,e){this.header=t;this.columns=e;this.pathHints=new Uint32Array(t.agentCount),this.statusHints=new Uint32Array(t.agentCount)}header;columns;pathHints;statusHints;static decode(t){let e=new DataView(t);if(t.byteLength<12||e.getUint32(0,!0)!==1112560468)throw new _s("This is not a recorded run.");let n=e.getUint32(4,!0);if(n!==1)throw new _s(`The run is in format ${n}; this page reads format 1. Reload the page.`);let s=e.getUint32(8,!0);if(12+s>t.byteLength)throw new _s("The run is cut off in its header.");let r;try{r=JSON.parse(new TextDecoder().decode(new Uint8Array(t,12,s)))}catch{throw new _s("The run has a damaged header.")}let o=new Map;for(let[a,{type:l,offset:c,length:h}]of Object.entries(r.columns)){let u=Wy[l];if(u===void 0||c%u.BYTES_PER_ELEMENT!==0||c+h*u.BYTES_PER_ELEMENT>t.byteLength)throw new _s(`The run is cut off: its column ${a} is not complete.`);o.set(a,new u(t,c,h))}return new i(r,o)}column(t){return this.columns.get(t)??new Uint32Array(0)}get agentCount(){return this.header.agentCount}get taskCount(){return this.header.tasks.length}seconds(t){return t===4294967295?1/0:t*this.header.tick}ticks(t){return Math.min(Math.max(Math.floor(t/this.header.tick),0),4294967294)}rows(t,e){let n=this.column(`${t}.first`);return n.length===0?[0,0]:[n[e],n[e+1]]}get size(){let{min:t,max:e}=this.header.box;return[e[0]-t[0],e[1]-t[1],e[2]-t[2]]}get space(){let[t,e,n]=this.size,{space:s}=this.header;return s==="volume"&&n<.01*Math.max(t,e)?"map":s}place(t,e){let{min:n,max:s}=this.header.box;return n[e]+t/65535*(s[e]-n[e])}positionsAt(t,e,n){let s=this.column("path.first"),r=this.column("path.time"),o=[this.column("path.x"),this.column("path.y"),this.column("path.z")],a=t/this.header.tick;for(let l=0;l<this.agentCount;l++){let c=s[l]??0,h=s[l+1]??0;if(c===h){e.fill(NaN,3*l,3*l+3);continue}let u=this.rowAt(r,c,h,a,this.pathHints,l),d=Math.min(u+1,h-1),f=r[d]-r[u],p=f>0?Math.min(Math.max((a-r[u])/f,0),1):0;for(let y=0;y<3;y++){let m=o[y],g=m.length===0?0:m[u]+p*(m[d]-m[u]);e[3*l+y]=m.length===0?0:this.place(g,y)}n!==void 0&&this.headingAt(u,d,o,n,3*l)}}headingAt(t,e,n,s,r){if(n.some(o=>o.length>0&&o[t]!==o[e]))for(let o=0;o<3;o++){let a=n[o];s[r+o]=a.length===0?0:this.place(a[e],o)-this.place(a[t],o)}}statusesAt(t,e,n){let s=this.column("status.first"),r=this.column("status.time"),o=this.column("status.value"),a=this.column("status.held"),l=t/this.header.tick;for(let c=0;c<e.length;c++){let h=s[c]??0,u=s[c+1]??0,d=h<u&&r[h]<=l,f=d?this.rowAt(r,h,u,l,this.statusHints,c):0;e[c]=d?o[f]:0,n[c]=d?a[f]??0:0}}statusAt(t,e){let[n,s]=this.rows("status",t),r=this.column("status.time");if(n===s||r[n]>e/this.header.tick)return{status:0,held:0};let o=this.rowAt(r,n,s,e/this.header.tick,this.statusHints,t);return{status:this.column("status.value")[o],held:this.column("status.held")[o]??0}}get hasLights(){return this.columns.has("light.first")}lightAt(t,e){let[n,s]=this.rows("light",t),r=Qe(this.column("light.time"),n,s,e/this.header.tick);return r<n?0:this.column("light.rgb")[r]}taskAt(t,e){let[n,s]=this.rows("change",t),r=this.column("change.time"),o=Qe(r,n,s,e/this.header.tick);return o<n?null:{kind:this.header.changeKinds[this.column("change.kind")[o]],agent:this.column("change.agent")[o],since:this.seconds(r[o])}}rowAt(t,e,n,s,r,o){let a=Math.min(Math.max(r[o],e),n-1);if(t[a]>s||a+8<n&&t[a+8]<=s)a=Math.max(Qe(t,e,n,s),e);else for(;a+1<n&&t[a+1]<=s;)a++;return r[o]=a,a}};function Qe(i,t,e,n){let s=t,r=e;for(;s<r;){let o=s+r>>1;i[o]<=n?s=o+1:r=o}return s-1}var Ii=class extends Error{constructor(e,n=!1){super(e.join(`
`));this.messages=e;this.isGone=n}messages;isGone},ed=class{constructor(t){this.initial=t}initial;isServer=!0;runs(){return this.json("api/runs")}async playback(t,e){let{innerWidth:n,innerHeight:s}=window,r=e===null?"":`&after=${e.header.end}-${e.header.run.state}`,o=await this.ask(`api/runs/${t}/playback?width=${n}&height=${s}${r}`);return o.status===204?null:la.decode(await o.arrayBuffer())}events(t,e,n){return this.json(`api/runs/${t}/events?after=${e}&count=${n}`)}story(t,e,n){return this.json(`api/runs/${t}/story?${e}=${encodeURIComponent(n)}`)}difference(t,e){return this.json(`api/runs/${t}/difference?to=${e}`)}scenario(t){return this.json(`api/runs/${t}/scenario`)}async fork(t,e,n){return(await this.json(`api/runs/${t}/forks`,{method:"POST",headers:{"content-type":"application/json"},body:JSON.stringify({at:e,set:n})})).id}async json(t,e){return(await this.ask(t,e)).json()}async ask(t,e){let n;try{n=await fetch(t,e)}catch{throw new Ii(["The program that opened this page has ended."],!0)}if(!n.ok){let s=await n.json().catch(()=>null);throw new Ii(s?.messages??[`The program answered ${n.status}.`])}return n}},nd=class{constructor(t){this.data=t;this.initial=t.runs}data;isServer=!1;initial;playbacks=new Map;async runs(){return(await Promise.all(this.data.runs.map(e=>this.load(e)))).map(({header:{run:e}})=>({...e,started:""}))}playback(t,e){return e===null?this.load(t):Promise.resolve(null)}async events(t,e,n){let s=await this.load(t),{header:r}=s,o=s.column("moment.time"),a=Qe(o,0,o.length,e/r.tick),l=n>0?a+1:Math.max(a+1+n,0);return Array.from({length:Math.min(Math.abs(n),o.length-l)},(c,h)=>({at:s.seconds(o[l+h]),agent:r.agents[s.column("moment.agent")[l+h]]??"",text:[r.momentKinds[s.column("moment.kind")[l+h]],r.tasks[s.column("moment.task")[l+h]],r.texts[s.column("moment.text")[l+h]]].filter(Boolean).join("  ")}))}async story(t,e,n){let s=this.data.files[t]?.stories[`${e}:${n}`];if(s===void 0)throw new Ii([`This file has no history of ${n}: it keeps those of what went wrong first.`]);return s}async difference(){if(this.data.difference===null)throw new Ii(["This file has no comparison of these runs."]);return this.data.difference}async scenario(){throw new Ii(["This file does not contain the scenario."])}async fork(){throw new Ii(['A file cannot continue a run. Open the run with "taskswarm view".'])}load(t){let e=this.playbacks.get(t);return e===void 0&&(e=this.decode(t),this.playbacks.set(t,e)),e}async decode(t){let e=this.data.files[t];if(e===void 0)throw new Ii([`This file does not contain run ${t}.`]);let n=Uint8Array.from(atob(e.playback),r=>r.charCodeAt(0)),s=new Blob([n]).stream().pipeThrough(new DecompressionStream("gzip"));return la.decode(await new Response(s).arrayBuffer())}};function nm(){let i=JSON.parse(document.getElementById("taskswarm")?.textContent??"{}");return i.mode==="file"?new nd(i):new ed(i.runs??[])}var ca=255,Bl=254,Xy=250,im=new WeakMap;function Un(i){let t=im.get(i);return t===void 0&&(t=$y(i),im.set(i,t)),t}function $y(i){let{agent:t,from:e,to:n,task:s,kind:r}=Yy(i),o=s.some(d=>d>=0),a=i.header.barKinds.indexOf("down"),l=i.ticks(i.header.end),{agentCount:c}=i,h={from:e,to:n,task:s,kind:r,first:new Uint32Array(c+1),lane:new Uint8Array(e.length),lanes:new Uint8Array(c).fill(1),reach:new Uint32Array(e.length),load:new Float64Array(c),failure:new Float64Array(c).fill(1/0),gone:Ky(i),hasStrips:!1},u=0;for(let d=0;d<c;d++){h.first[d]=u;let f=[],p=0;for(;u<e.length&&t[u]===d;u++)p=Math.max(p,n[u]),h.reach[u]=p,r[u]===a?(h.lane[u]=ca,h.failure[d]=Math.min(h.failure[d],e[u])):o&&s[u]<0?(h.lane[u]=Bl,h.hasStrips=!0):(h.lane[u]=qy(f,e[u],n[u]),h.load[d]+=Math.max(Math.min(n[u],l)-e[u],0)*i.header.tick);h.lanes[d]=Math.max(f.length,1)}return h.first[c]=u,h}function qy(i,t,e){let n=i.findIndex(r=>r<=t),s=n>=0?n:Math.min(i.length,Xy-1);return i[s]=e,s}function Yy(i){let t={agent:i.column("bar.agent"),from:i.column("bar.from"),to:i.column("bar.to"),task:i.column("bar.task"),kind:i.column("bar.kind")},e=new Uint8Array(i.taskCount);t.task.forEach(c=>c>=0&&(e[c]=1));let n={agent:[],from:[],to:[],task:[]};for(let c=0;c<i.taskCount;c++)e[c]===0&&Zy(i,c,(h,u,d)=>{n.agent.push(h),n.from.push(u),n.to.push(d),n.task.push(c)});if(n.task.length===0)return t;let s=Int32Array.from([...t.agent,...n.agent]),r=Uint32Array.from([...t.from,...n.from]),o=Uint32Array.from(s,(c,h)=>h).sort((c,h)=>s[c]-s[h]||r[c]-r[h]||c-h),a=c=>c.map((h,u)=>c[o[u]]),l=Math.max(i.header.barKinds.indexOf("work"),0);return{agent:a(s),from:a(r),to:a(Uint32Array.from([...t.to,...n.to])),task:a(Int32Array.from([...t.task,...n.task])),kind:a(Uint8Array.from([...t.kind,...n.task.map(()=>l)]))}}function Zy(i,t,e){let[n,s]=[i.column("change.time"),i.column("change.kind")],r=i.column("change.agent"),[o,a]=i.rows("change",t),[l,c]=[-1,0],h=u=>{l>=0&&e(l,c,u),l=-1};for(let u=o;u<a;u++){let d=i.header.changeKinds[s[u]],f=r[u]===l;d==="started"&&!f?(h(n[u]),[l,c]=[r[u],n[u]]):d!=="started"&&!(d==="awarded"&&f)&&h(n[u])}h(i.ticks(i.header.end))}function Ky(i){let[t,e,n]=["first","time","value"].map(r=>i.column(`status.${r}`)),s=new Float64Array(i.agentCount).fill(1/0);for(let r=0;r+1<t.length;r++)for(let o=t[r+1]-1;o>=t[r]&&n[o]===3;o--)s[r]=e[o];return s}function zl(i,t,e,n){let s=i.first[t],r=i.first[t+1];return[Qe(i.reach,s,r,e-1)+1,Qe(i.from,s,r,n)+1]}function rm(i,t,e,n){let[s,r]=[Un(i),Un(e)],o=2*Math.max(i.header.tick,e.header.tick),a=Math.min(i.header.end,e.header.end),[l,c]=[s.first[t],r.first[n]],[h,u]=[s.first[t+1],r.first[n+1]];for(;l<h||c<u;l++,c++){let d=l<h?i.seconds(s.from[l]):1/0,f=c<u?e.seconds(r.from[c]):1/0;if(Math.min(d,f)>=a)return 1/0;if(!(Math.abs(d-f)<=o&&sm(i,s,l)===sm(e,r,c)))return Math.min(d,f);let y=Math.min(i.seconds(s.to[l]),a),m=Math.min(e.seconds(r.to[c]),a);if(Math.abs(y-m)>o)return Math.min(y,m)}return 1/0}function sm(i,t,e){return`${i.header.barKinds[t.kind[e]]} ${i.header.tasks[t.task[e]]??""}`}var Jy=["Jan","Feb","Mar","Apr","May","Jun","Jul","Aug","Sep","Oct","Nov","Dec"];function id(i,t){return(i.filter(({from:e})=>e<=t).at(-1)??i[0]).offset}function sd(i,t){return new Date(Math.floor(t+id(i,t)+1e-6)*1e3)}function om(i,t){return sd(i,t).toISOString().slice(0,16).replace("T"," ")}function Gl(i,t){let e=sd(i,t);return`${e.getUTCDate()} ${Jy[e.getUTCMonth()]}`}function Vl(i,t){return Math.floor((t+id(i,t))/86400)>Math.floor(i[0].offset/86400)}function am(i,t,e=0){let n=10**e,s=Math.floor((t+id(i,t)%1)*n+1e-6)%n;return sd(i,t).toISOString().slice(11,19)+(e===0?"":`.${String(s).padStart(e,"0")}`)}function lm(i){let[t]=[...i].sort((n,s)=>(s?.length??0)-(n?.length??0)),e=n=>n?.every(({from:s,offset:r},o)=>s===t[o].from&&r===t[o].offset);return i.every(e)?t:void 0}var rd=new Set(["runs","time","selection","layout","span","difference"]),jy=.9,Qy=200,Hl=class{constructor(t){this.backend=t}backend;runs=[];wanted=[];time=0;isPlaying=!1;isFollowing=!1;speed=1;selection=null;span=null;difference=null;changes=new Set;listeners=[];frame=0;followSpeed=0;lastFrame=0;get end(){return Math.max(0,...this.runs.map(t=>t.header.end))}get length(){return Math.max(this.end,...this.isLive?this.runs.map(t=>t.header.planned):[])}get clock(){return lm(this.runs.map(t=>t.header.clock))}get isLive(){return this.runs.some(t=>t.header.run.state==="running")}listen(t){this.listeners.push(t)}open(t){this.wanted=t.slice(0,2),this.difference=null,this.changed("runs")}setRuns(t){this.runs=t,this.changed("runs")}seek(t){this.isFollowing=!1,this.moveTo(t)}follow(){this.isFollowing=!0,this.isPlaying=!0,this.followSpeed=(this.end-this.time)/jy,this.lastFrame=performance.now(),this.changed("time")}play(t){this.isPlaying=t,this.isFollowing&&=t,this.lastFrame=performance.now(),this.changed("time")}setSpeed(t){this.speed=t,this.changed("time")}select(t){this.selection=t,this.changed("selection")}zoom(t,e){let{length:n}=this,s=Math.min(Math.max(e-t,1e-6),n),r=Math.min(Math.max(t,0),n-s);this.span=s>=n?null:[r,r+s],this.changed("span")}get view(){return this.span??[0,Math.max(this.length,1e-6)]}setDifference(t){this.difference=t,this.changed("difference")}changed(t){this.changes.add(t),this.frame||=requestAnimationFrame(e=>this.tell(e))}moveTo(t){let e=Math.min(Math.max(t,0),this.end);e!==this.time&&(this.time=e,this.changed("time"))}tell(t){this.isPlaying&&(this.advance(Math.max(t-this.lastFrame,0)/1e3),this.lastFrame=t);let e=new Set(this.changes);this.changes.clear(),this.frame=0;for(let n of this.listeners)n(e);this.isPlaying&&this.time<this.end&&(this.isFollowing?setTimeout(()=>this.changed("time"),Qy):this.changed("time"))}advance(t){this.moveTo(this.time+t*(this.isFollowing?this.followSpeed:this.speed)),this.time>=this.end&&!this.isLive&&(this.isPlaying=!1,this.isFollowing=!1)}};var Wl=class{constructor(t,e,n){this.entries=t;this.moved=n;for(let s of["side","below"])this.addTabs(s,t.filter(r=>r.place===s)),tx(s,n);for(let s of t.filter(({place:r})=>r==="dialog"))e.prepend(this.addDialog(s))}entries;moved;shown=new Map;get current(){return[...this.shown.values()].find(t=>t.place==="below")?.id??null}show(t){this.entries.find(n=>n.id===t)!==void 0&&document.getElementById(`open-${t}`)?.click()}update(t){for(let e of this.shown.values())e.panel.update(t)}addTabs(t,e){let n=document.getElementById(t);n.hidden=document.getElementById(`${t}-size`).hidden=e.length===0;let s=document.createElement("div");s.className="tabs",s.role="tablist",n.append(s);let r=e.map(a=>{let l=cm(a);return l.role="tab",l.setAttribute("aria-controls",`panel-${a.id}`),a.panel.element.id=`panel-${a.id}`,a.panel.element.role="tabpanel",a.panel.element.setAttribute("aria-labelledby",l.id),a.panel.element.classList.add("panel"),s.append(l),n.append(a.panel.element),l}),o=a=>{r.forEach((l,c)=>{l.ariaSelected=String(c===a),l.tabIndex=c===a?0:-1,e[c].panel.element.hidden=c!==a}),this.shown.set(n,e[a]),e[a].panel.update(rd),this.moved()};r.forEach((a,l)=>a.addEventListener("click",()=>o(l))),s.addEventListener("keydown",a=>{let l=a.key==="ArrowRight"?1:a.key==="ArrowLeft"?-1:0;if(l!==0){a.preventDefault(),a.stopPropagation();let c=r[(r.indexOf(a.target)+l+r.length)%r.length];c.click(),c.focus()}}),e.length>0&&o(0)}addDialog(t){let e=od(t.title,t.panel.element);e.addEventListener("close",()=>this.shown.delete(e));let n=cm(t);return n.ariaHasPopup="dialog",n.addEventListener("click",()=>{e.showModal(),this.shown.set(e,t),t.panel.update(rd)}),n}};function od(i,t){let e=document.createElement("dialog"),n=document.createElement("header"),s=document.createElement("h2");s.textContent=i;let r=document.createElement("button");return r.type="button",r.className="icon",r.ariaLabel="Close",r.innerHTML='<svg><use href="#icon-close"/></svg>',r.addEventListener("click",()=>e.close()),n.append(s,r),t.classList.add("panel"),e.ariaLabel=i,e.append(n,t),e.addEventListener("click",o=>o.target===e&&e.close()),document.body.append(e),e}function cm(i){let t=document.createElement("button");return t.type="button",t.id=`open-${i.id}`,t.textContent=i.title,t}function tx(i,t){let e=document.getElementById(`${i}-size`),n=i==="side",s=o=>{let a=(n?innerWidth:innerHeight)*.7,l=Math.round(Math.min(Math.max(o,n?220:90),a));document.documentElement.style.setProperty(`--${i}`,`${l}px`),e.ariaValueNow=String(l),t()},r=()=>{let{width:o,height:a}=document.getElementById(i).getBoundingClientRect();return n?o:a};e.addEventListener("pointerdown",o=>{e.setPointerCapture(o.pointerId),o.preventDefault()}),e.addEventListener("pointermove",o=>{e.hasPointerCapture(o.pointerId)&&s(n?innerWidth-o.clientX:innerHeight-o.clientY)}),e.addEventListener("keydown",o=>{let a={ArrowLeft:20,ArrowUp:20,ArrowRight:-20,ArrowDown:-20}[o.key];a!==void 0&&(o.preventDefault(),o.stopPropagation(),s(r()+a))})}var Xl=class{help;actions;constructor(t,e,n){let s=o=>t.seek(t.time+o*t.speed);this.actions=[{keys:"Space, K",text:"Play or pause",on:[" ","k"],act:()=>e.toggle()},{keys:"\u2190 \u2192",text:"Back or on by one second of playing",on:["ArrowLeft","ArrowRight"],act:({key:o})=>s(o==="ArrowLeft"?-1:1)},{keys:"J L",text:"Back or on by ten seconds of playing",on:["j","l"],act:({key:o})=>s(o==="j"?-10:10)},{keys:", .",text:"Previous or next event",on:[",","."],act:({key:o})=>{e.step(o===","?-1:1)}},{keys:"[ ]",text:"Previous or next fault or loss",on:["[","]"],act:({key:o})=>e.stepMark(o==="["?-1:1)},{keys:"Home End",text:"Start or end of the run",on:["Home","End"],act:({key:o})=>o==="End"&&t.isLive?t.follow():t.seek(o==="Home"?0:t.end)},{keys:"0 \u2013 9",text:"To a tenth of the run",on:[..."0123456789"],act:({key:o})=>t.seek(Number(o)/10*t.end)},{keys:"< >",text:"Slower or faster",on:["<",">"],act:({key:o})=>e.changeSpeed(o==="<"?-1:1)},{keys:"C",text:"Follow the agents, or the selected one",on:["c"],act:()=>n.toggleFollow()},{keys:"W",text:"Show the whole world",on:["w"],act:()=>n.fit()},{keys:"+ \u2212",text:"Zoom",on:["+","=","-"],act:({key:o})=>n.nudge(0,0,o==="-"?.8:1.25)},{keys:"Shift + arrows",text:"Move the camera",on:[],act:()=>{}},{keys:"N P",text:"Select the next or the previous agent",on:["n","p"],act:({key:o})=>{let{selection:a,runs:l}=t,c=l[0]?.header.agents.length??0,h=a?.kind==="agent"&&a.run===0?a.index:o==="n"?-1:0;c>0&&t.select({run:0,kind:"agent",index:(h+(o==="n"?1:-1)+c)%c})}},{keys:"Escape",text:"Select nothing",on:["Escape"],act:()=>t.select(null)},{keys:"F",text:"Full screen",on:["f"],act:()=>{document.fullscreenElement?document.exitFullscreen():document.documentElement.requestFullscreen()}},{keys:"?",text:"These keys",on:["?"],act:()=>this.show()}];let r=document.createElement("dl");r.className="keys";for(let{keys:o,text:a}of this.actions){let[l,c]=[document.createElement("dt"),document.createElement("dd")];[l.textContent,c.textContent]=[o,a],r.append(l,c)}this.help=od("Keys",r),document.addEventListener("keydown",o=>{if(!o.ctrlKey&&!o.metaKey&&!o.altKey&&!nx(o)){let a=o.shiftKey?ex[o.key]:void 0,l=o.key.length===1?o.key.toLowerCase():o.key,c=this.actions.find(({on:h})=>h.includes(l));a!==void 0?n.nudge(a[0],a[1],1):c?.act(o),(a!==void 0||c!==void 0)&&o.preventDefault()}})}show(){this.help.showModal()}},ex={ArrowLeft:[-1,0],ArrowRight:[1,0],ArrowUp:[0,1],ArrowDown:[0,-1]};function nx(i){let t=i.target;return i.defaultPrevented||document.querySelector("dialog[open]")!==null||t.closest("input, textarea, select, [contenteditable]")!==null||(i.key===" "||i.key==="Enter")&&t.closest("button, a, summary, [role=option]")!==null}var ix=1e3,sx=5e3,rx=1e4,ox=.05,$l=class{constructor(t,e){this.session=t;this.page=e;document.addEventListener("visibilitychange",()=>{!document.hidden&&this.timer!==0&&this.plan(0)})}session;page;timer=0;loads=0;loaded=[];update(){this.loaded.join()!==this.session.wanted.join()&&(this.loaded=[...this.session.wanted],this.load())}async load(){let{backend:t,runs:e}=this.session,n=this.loaded,s=++this.loads,r=performance.now(),o=await Promise.allSettled(n.map(async c=>{let h=e.find(u=>u.header.run.id===c)??null;return await t.playback(c,h)??h}));if(s!==this.loads)return;let a=o.flatMap((c,h)=>c.status==="fulfilled"?[c.value]:e.filter(u=>u.header.run.id===n[h])),l=o.find(c=>c.status==="rejected");if(this.page.tell(l===void 0?[]:Si(l.reason)),a.length>0&&(this.show(a,e),await new Promise(c=>requestAnimationFrame(()=>setTimeout(c)))),t.isServer&&s===this.loads){let c=this.session.isLive||a.length<n.length?ix:sx;this.plan(Math.max(c,Math.min((performance.now()-r)/ox,rx)))}}show(t,e){let{session:n}=this;(t.length!==e.length||t.some((s,r)=>s!==e[r]))&&(n.setRuns(t),t[0]?.header.run.id!==e[0]?.header.run.id?this.page.opened():n.isFollowing&&n.follow(),t.filter((s,r)=>e[r]?.header.run.id===s.header.run.id&&e[r].header.run.state==="running"&&s.header.run.state!=="running").forEach(s=>this.page.ended(s)))}plan(t){clearTimeout(this.timer),this.timer=setTimeout(()=>{document.hidden||this.load()},t)}};function Si(i){return i instanceof Ii?i.messages:i instanceof _s?[i.message]:[`The run cannot be shown: ${i instanceof Error?i.message:String(i)}`]}var ax="uplot",lx="u-hz",cx="u-vt",hx="u-title",ux="u-wrap",dx="u-under",fx="u-over",px="u-axis",fr="u-off",mx="u-select",gx="u-cursor-x",_x="u-cursor-y",yx="u-cursor-pt",xx="u-legend",vx="u-live",bx="u-inline",Sx="u-series",Mx="u-marker",hm="u-label",wx="u-value",ua="width",da="height";var um="bottom",Jr="left",ad="right",wd="#000",dm=wd+"0",ld="mousemove",fm="mousedown",cd="mouseup",pm="mouseenter",mm="mouseleave",gm="dblclick",Tx="resize",Ex="scroll",_m="change",Jl="dppxchange",Td="--",so=typeof window<"u",pd=so?document:null,Qr=so?window:null,Ax=so?navigator:null,Le,ql;function md(){let i=devicePixelRatio;Le!=i&&(Le=i,ql&&_d(_m,ql,md),ql=matchMedia(`(min-resolution: ${Le-.001}dppx) and (max-resolution: ${Le+.001}dppx)`),pr(_m,ql,md),Qr.dispatchEvent(new CustomEvent(Jl)))}function si(i,t){if(t!=null){let e=i.classList;!e.contains(t)&&e.add(t)}}function gd(i,t){let e=i.classList;e.contains(t)&&e.remove(t)}function Ze(i,t,e){i.style[t]=e+"px"}function Li(i,t,e,n){let s=pd.createElement(i);return t!=null&&si(s,t),e?.insertBefore(s,n),s}function Mi(i,t){return Li("div",i,t)}var ym=new WeakMap;function Qi(i,t,e,n,s){let r="translate("+t+"px,"+e+"px)",o=ym.get(i);r!=o&&(i.style.transform=r,ym.set(i,r),t<0||e<0||t>n||e>s?si(i,fr):gd(i,fr))}var xm=new WeakMap;function vm(i,t,e){let n=t+e,s=xm.get(i);n!=s&&(xm.set(i,n),i.style.background=t,i.style.borderColor=e)}var bm=new WeakMap;function Sm(i,t,e,n){let s=t+""+e,r=bm.get(i);s!=r&&(bm.set(i,s),i.style.height=e+"px",i.style.width=t+"px",i.style.marginLeft=n?-t/2+"px":0,i.style.marginTop=n?-e/2+"px":0)}var Ed={passive:!0},Cx={...Ed,capture:!0};function pr(i,t,e,n){t.addEventListener(i,e,n?Cx:Ed)}function _d(i,t,e,n){t.removeEventListener(i,e,Ed)}so&&md();function Di(i,t,e,n){let s;e=e||0,n=n||t.length-1;let r=n<=2147483647;for(;n-e>1;)s=r?e+n>>1:ri((e+n)/2),t[s]<i?e=s:n=s;return i-t[e]<=t[n]-i?e:n}function Km(i){return(e,n,s)=>{let r=-1,o=-1;for(let a=n;a<=s;a++)if(i(e[a])){r=a;break}for(let a=s;a>=n;a--)if(i(e[a])){o=a;break}return[r,o]}}var Jm=i=>i!=null,jm=i=>i!=null&&i>0,tc=Km(Jm),Rx=Km(jm);function Px(i,t,e,n=0,s=!1){let r=s?Rx:tc,o=s?jm:Jm;[t,e]=r(i,t,e);let a=i[t],l=i[t];if(t>-1)if(n==1)a=i[t],l=i[e];else if(n==-1)a=i[e],l=i[t];else for(let c=t;c<=e;c++){let h=i[c];o(h)&&(h<a?a=h:h>l&&(l=h))}return[a??Ve,l??-Ve]}function ec(i,t,e,n){let s=Tm(i),r=Tm(t);i==t&&(s==-1?(i*=e,t/=e):(i/=e,t*=e));let o=e==10?ys:Qm,a=s==1?ri:wi,l=r==1?wi:ri,c=a(o(bn(i))),h=l(o(bn(t))),u=to(e,c),d=to(e,h);return e==10&&(c<0&&(u=He(u,-c)),h<0&&(d=He(d,-h))),n||e==2?(i=u*s,t=d*r):(i=ig(i,u),t=nc(t,d)),[i,t]}function Ad(i,t,e,n){let s=ec(i,t,e,n);return i==0&&(s[0]=0),t==0&&(s[1]=0),s}var Cd=.1,Mm={mode:3,pad:Cd},pa={pad:0,soft:null,mode:0},Ix={min:pa,max:pa};function jl(i,t,e,n){return ic(e)?wm(i,t,e):(pa.pad=e,pa.soft=n?0:null,pa.mode=n?3:0,wm(i,t,Ix))}function Pe(i,t){return i??t}function Lx(i,t,e){for(t=Pe(t,0),e=Pe(e,i.length-1);t<=e;){if(i[t]!=null)return!0;t++}return!1}function wm(i,t,e){let n=e.min,s=e.max,r=Pe(n.pad,0),o=Pe(s.pad,0),a=Pe(n.hard,-Ve),l=Pe(s.hard,Ve),c=Pe(n.soft,Ve),h=Pe(s.soft,-Ve),u=Pe(n.mode,0),d=Pe(s.mode,0),f=t-i,p=ys(f),y=$n(bn(i),bn(t)),m=ys(y),g=bn(m-p);(f<1e-24||g>10)&&(f=0,(i==0||t==0)&&(f=1e-24,u==2&&c!=Ve&&(r=0),d==2&&h!=-Ve&&(o=0)));let v=f||y||1e3,E=ys(v),b=to(10,ri(E)),C=v*(f==0?i==0?.1:1:r),A=He(ig(i-C,b/10),24),_=i>=c&&(u==1||u==3&&A<=c||u==2&&A>=c)?c:Ve,T=$n(a,A<_&&i>=_?_:Ni(_,A)),O=v*(f==0?t==0?.1:1:o),L=He(nc(t+O,b/10),24),I=t<=h&&(d==1||d==3&&L>=h||d==2&&L<=h)?h:-Ve,V=Ni(l,L>I&&t<=I?I:$n(I,L));return T==V&&T==0&&(V=100),[T,V]}var Dx=new Intl.NumberFormat(so?Ax.language:"en-US"),Rd=i=>Dx.format(i),oi=Math,Kl=oi.PI,bn=oi.abs,ri=oi.floor,vn=oi.round,wi=oi.ceil,Ni=oi.min,$n=oi.max,to=oi.pow,Tm=oi.sign,ys=oi.log10,Qm=oi.log2,Nx=(i,t=1)=>oi.sinh(i)*t,hd=(i,t=1)=>oi.asinh(i/t),Ve=1/0;function Em(i){return(ys((i^i>>31)-(i>>31))|0)+1}function yd(i,t,e){return Ni($n(i,t),e)}function tg(i){return typeof i=="function"}function Ee(i){return tg(i)?i:()=>i}var Ux=()=>{},eg=i=>i,ng=(i,t)=>t,kx=i=>null,Am=i=>!0,Cm=(i,t)=>i==t,Ox=/\.\d*?(?=9{6,}|0{6,})/gm,mr=i=>{if(rg(i)||Ws.has(i))return i;let t=`${i}`,e=t.match(Ox);if(e==null)return i;let n=e[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${mr(s)}e${r}`}return He(i,n)};function ur(i,t){return mr(He(mr(i/t))*t)}function nc(i,t){return mr(wi(mr(i/t))*t)}function ig(i,t){return mr(ri(mr(i/t))*t)}function He(i,t=0){if(rg(i))return i;let e=10**t,n=i*e*(1+Number.EPSILON);return vn(n)/e}var Ws=new Map;function sg(i){return((""+i).split(".")[1]||"").length}function ga(i,t,e,n){let s=[],r=n.map(sg);for(let o=t;o<e;o++){let a=bn(o),l=He(to(i,o),a);for(let c=0;c<n.length;c++){let h=i==10?+`${n[c]}e${o}`:n[c]*l,u=(o>=0?0:a)+(o>=r[c]?0:r[c]),d=i==10?h:He(h,u);s.push(d),Ws.set(d,u)}}return s}var ma={},Pd=[],eo=[null,null],Hs=Array.isArray,rg=Number.isInteger,Fx=i=>i===void 0;function Rm(i){return typeof i=="string"}function ic(i){let t=!1;if(i!=null){let e=i.constructor;t=e==null||e==Object}return t}function Bx(i){return i!=null&&typeof i=="object"}var zx=Object.getPrototypeOf(Uint8Array),og="__proto__";function no(i,t=ic){let e;if(Hs(i)){let n=i.find(s=>s!=null);if(Hs(n)||t(n)){e=Array(i.length);for(let s=0;s<i.length;s++)e[s]=no(i[s],t)}else e=i.slice()}else if(i instanceof zx)e=i.slice();else if(t(i)){e={};for(let n in i)n!=og&&(e[n]=no(i[n],t))}else e=i;return e}function mn(i){let t=arguments;for(let e=1;e<t.length;e++){let n=t[e];for(let s in n)s!=og&&(ic(i[s])?mn(i[s],no(n[s])):i[s]=no(n[s]))}return i}var Gx=0,Vx=1,Hx=2;function Wx(i,t,e){for(let n=0,s,r=-1;n<t.length;n++){let o=t[n];if(o>r){for(s=o-1;s>=0&&i[s]==null;)i[s--]=null;for(s=o+1;s<e&&i[s]==null;)i[r=s++]=null}}}function Xx(i,t){if(Yx(i)){let o=i[0].slice();for(let a=1;a<i.length;a++)o.push(...i[a].slice(1));return Zx(o[0])||(o=qx(o)),o}let e=new Set;for(let o=0;o<i.length;o++){let l=i[o][0],c=l.length;for(let h=0;h<c;h++)e.add(l[h])}let n=[Array.from(e).sort((o,a)=>o-a)],s=n[0].length,r=new Map;for(let o=0;o<s;o++)r.set(n[0][o],o);for(let o=0;o<i.length;o++){let a=i[o],l=a[0];for(let c=1;c<a.length;c++){let h=a[c],u=Array(s).fill(void 0),d=t?t[o][c]:Vx,f=[];for(let p=0;p<h.length;p++){let y=h[p],m=r.get(l[p]);y===null?d!=Gx&&(u[m]=y,d==Hx&&f.push(m)):u[m]=y}Wx(u,f,s),n.push(u)}}return n}var $x=typeof queueMicrotask>"u"?i=>Promise.resolve().then(i):queueMicrotask;function qx(i){let t=i[0],e=t.length,n=Array(e);for(let r=0;r<n.length;r++)n[r]=r;n.sort((r,o)=>t[r]-t[o]);let s=[];for(let r=0;r<i.length;r++){let o=i[r],a=Array(e);for(let l=0;l<e;l++)a[l]=o[n[l]];s.push(a)}return s}function Yx(i){let t=i[0][0],e=t.length;for(let n=1;n<i.length;n++){let s=i[n][0];if(s.length!=e)return!1;if(s!=t){for(let r=0;r<e;r++)if(s[r]!=t[r])return!1}}return!0}function Zx(i,t=100){let e=i.length;if(e<=1)return!0;let n=0,s=e-1;for(;n<=s&&i[n]==null;)n++;for(;s>=n&&i[s]==null;)s--;if(s<=n)return!0;let r=$n(1,ri((s-n+1)/t));for(let o=i[n],a=n+r;a<=s;a+=r){let l=i[a];if(l!=null){if(l<=o)return!1;o=l}}return!0}var ag=["January","February","March","April","May","June","July","August","September","October","November","December"],lg=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function cg(i){return i.slice(0,3)}var Kx=lg.map(cg),Jx=ag.map(cg),jx={MMMM:ag,MMM:Jx,WWWW:lg,WWW:Kx};function ha(i){return(i<10?"0":"")+i}function Qx(i){return(i<10?"00":i<100?"0":"")+i}var tv={YYYY:i=>i.getFullYear(),YY:i=>(i.getFullYear()+"").slice(2),MMMM:(i,t)=>t.MMMM[i.getMonth()],MMM:(i,t)=>t.MMM[i.getMonth()],MM:i=>ha(i.getMonth()+1),M:i=>i.getMonth()+1,DD:i=>ha(i.getDate()),D:i=>i.getDate(),WWWW:(i,t)=>t.WWWW[i.getDay()],WWW:(i,t)=>t.WWW[i.getDay()],HH:i=>ha(i.getHours()),H:i=>i.getHours(),h:i=>{let t=i.getHours();return t==0?12:t>12?t-12:t},AA:i=>i.getHours()>=12?"PM":"AM",aa:i=>i.getHours()>=12?"pm":"am",a:i=>i.getHours()>=12?"p":"a",mm:i=>ha(i.getMinutes()),m:i=>i.getMinutes(),ss:i=>ha(i.getSeconds()),s:i=>i.getSeconds(),fff:i=>Qx(i.getMilliseconds())};function Id(i,t){t=t||jx;let e=[],n=/\{([a-z]+)\}|[^{]+/gi,s;for(;s=n.exec(i);)e.push(s[0][0]=="{"?tv[s[1]]:s[0]);return r=>{let o="";for(let a=0;a<e.length;a++)o+=typeof e[a]=="string"?e[a]:e[a](r,t);return o}}var ev=new Intl.DateTimeFormat().resolvedOptions().timeZone;function nv(i,t){let e;return t=="UTC"||t=="Etc/UTC"?e=new Date(+i+i.getTimezoneOffset()*6e4):t==ev?e=i:(e=new Date(i.toLocaleString("en-US",{timeZone:t})),e.setMilliseconds(i.getMilliseconds())),e}var hg=i=>i%1==0,Ql=[1,2,2.5,5],iv=ga(10,-32,0,Ql),ug=ga(10,0,32,Ql),sv=ug.filter(hg),dr=iv.concat(ug),Ld=`
`,dg="{YYYY}",Pm=Ld+dg,fg="{M}/{D}",fa=Ld+fg,Yl=fa+"/{YY}",pg="{aa}",rv="{h}:{mm}",jr=rv+pg,Im=Ld+jr,Lm=":{ss}",Ue=null;function mg(i){let t=i*1e3,e=t*60,n=e*60,s=n*24,r=s*30,o=s*365,l=(i==1?ga(10,0,3,Ql).filter(hg):ga(10,-3,0,Ql)).concat([t,t*5,t*10,t*15,t*30,e,e*5,e*10,e*15,e*30,n,n*2,n*3,n*4,n*6,n*8,n*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,o,o*2,o*5,o*10,o*25,o*50,o*100]),c=[[o,dg,Ue,Ue,Ue,Ue,Ue,Ue,1],[s*28,"{MMM}",Pm,Ue,Ue,Ue,Ue,Ue,1],[s,fg,Pm,Ue,Ue,Ue,Ue,Ue,1],[n,"{h}"+pg,Yl,Ue,fa,Ue,Ue,Ue,1],[e,jr,Yl,Ue,fa,Ue,Ue,Ue,1],[t,Lm,Yl+" "+jr,Ue,fa+" "+jr,Ue,Im,Ue,1],[i,Lm+".{fff}",Yl+" "+jr,Ue,fa+" "+jr,Ue,Im,Ue,1]];function h(u){return(d,f,p,y,m,g)=>{let v=[],E=m>=o,b=m>=r&&m<o,C=u(p),A=He(C*i,3),_=ud(C.getFullYear(),E?0:C.getMonth(),b||E?1:C.getDate()),T=He(_*i,3);if(b||E){let O=b?m/r:0,L=E?m/o:0,I=A==T?A:He(ud(_.getFullYear()+L,_.getMonth()+O,1)*i,3),V=new Date(vn(I/i)),W=V.getFullYear(),D=V.getMonth();for(let G=0;I<=y;G++){let q=ud(W+L*G,D+O*G,1),z=q-u(He(q*i,3));I=He((+q+z)*i,3),I<=y&&v.push(I)}}else{let O=m>=s?s:m,L=ri(p)-ri(A),I=T+L+nc(A-T,O);v.push(I);let V=u(I),W=V.getHours()+V.getMinutes()/e+V.getSeconds()/n,D=m/n,G=d.axes[f]._space,q=g/G;for(;I=He(I+m,i==1?0:3),!(I>y);)if(D>1){let z=ri(He(W+D,6))%24,Q=u(I).getHours()-z;Q>1&&(Q=-1),I-=Q*n,W=(W+D)%24;let et=v[v.length-1];He((I-et)/m,3)*q>=.7&&v.push(I)}else v.push(I)}return v}}return[l,c,h]}var[ov,av,lv]=mg(1),[cv,hv,uv]=mg(.001);ga(2,-53,53,[1]);function Dm(i,t){return i.map(e=>e.map((n,s)=>s==0||s==8||n==null?n:t(s==1||e[8]==0?n:e[1]+n)))}function Nm(i,t){return(e,n,s,r,o)=>{let a=t.find(p=>o>=p[0])||t[t.length-1],l,c,h,u,d,f;return n.map(p=>{let y=i(p),m=y.getFullYear(),g=y.getMonth(),v=y.getDate(),E=y.getHours(),b=y.getMinutes(),C=y.getSeconds(),A=m!=l&&a[2]||g!=c&&a[3]||v!=h&&a[4]||E!=u&&a[5]||b!=d&&a[6]||C!=f&&a[7]||a[1];return l=m,c=g,h=v,u=E,d=b,f=C,A(y)})}}function dv(i,t){let e=Id(t);return(n,s,r,o,a)=>s.map(l=>e(i(l)))}function ud(i,t,e){return new Date(i,t,e)}function Um(i,t){return t(i)}var fv="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function km(i,t){return(e,n,s,r)=>r==null?Td:t(i(n))}function pv(i,t){let e=i.series[t];return e.width?e.stroke(i,t):e.points.width?e.points.stroke(i,t):null}function mv(i,t){return i.series[t].fill(i,t)}var gv={show:!0,live:!0,isolate:!1,mount:Ux,markers:{show:!0,width:2,stroke:pv,fill:mv,dash:"solid"},idx:null,idxs:null,values:[]};function _v(i,t){let e=i.cursor.points,n=Mi(),s=e.size(i,t);Ze(n,ua,s),Ze(n,da,s);let r=s/-2;Ze(n,"marginLeft",r),Ze(n,"marginTop",r);let o=e.width(i,t,s);return o&&Ze(n,"borderWidth",o),n}function yv(i,t){let e=i.series[t].points;return e._fill||e._stroke}function xv(i,t){let e=i.series[t].points;return e._stroke||e._fill}function vv(i,t){return i.series[t].points.size}var dd=[0,0];function bv(i,t,e){return dd[0]=t,dd[1]=e,dd}function Zl(i,t,e,n=!0){return s=>{s.button==0&&(!n||s.target==t)&&e(s)}}function fd(i,t,e,n=!0){return s=>{(!n||s.target==t)&&e(s)}}var Sv={show:!0,x:!0,y:!0,lock:!1,move:bv,points:{one:!1,show:_v,size:vv,width:0,stroke:xv,fill:yv},bind:{mousedown:Zl,mouseup:Zl,click:Zl,dblclick:Zl,mousemove:fd,mouseleave:fd,mouseenter:fd},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(i,t)=>{t.stopPropagation(),t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(i,t,e,n,s)=>n-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},gg={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},Dd=mn({},gg,{filter:ng}),_g=mn({},Dd,{size:10}),yg=mn({},gg,{show:!1}),Nd='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',xg="bold "+Nd,vg=1.5,Om={show:!0,scale:"x",stroke:wd,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:xg,side:2,grid:Dd,ticks:_g,border:yg,font:Nd,lineGap:vg,rotate:0},Mv="Value",wv="Time",Fm={show:!0,scale:"x",auto:!1,sorted:1,min:Ve,max:-Ve,idxs:[]};function Tv(i,t,e,n,s){return t.map(r=>r==null?"":Rd(r))}function Ev(i,t,e,n,s,r,o){let a=[],l=Ws.get(s)||0;e=o?e:He(nc(e,s),l);for(let c=e;c<=n;c=He(c+s,l))a.push(Object.is(c,-0)?0:c);return a}function xd(i,t,e,n,s,r,o){let a=[],l=i.scales[i.axes[t].scale].log,c=l==10?ys:Qm,h=ri(c(e));s=to(l,h),l==10&&(s=dr[Di(s,dr)]);let u=e,d=s*l;l==10&&(d=dr[Di(d,dr)]);do a.push(u),u=u+s,l==10&&!Ws.has(u)&&(u=He(u,Ws.get(s))),u>=d&&(s=u,d=s*l,l==10&&(d=dr[Di(d,dr)]));while(u<=n);return a}function Av(i,t,e,n,s,r,o){let l=i.scales[i.axes[t].scale].asinh,c=n>l?xd(i,t,$n(l,e),n,s):[l],h=n>=0&&e<=0?[0]:[];return(e<-l?xd(i,t,$n(l,-n),-e,s):[l]).reverse().map(d=>-d).concat(h,c)}var bg=/./,Cv=/[12357]/,Rv=/[125]/,Bm=/1/,vd=(i,t,e,n)=>i.map((s,r)=>t==4&&s==0||r%n==0&&e.test(s.toExponential()[s<0?1:0])?s:null);function Pv(i,t,e,n,s){let r=i.axes[e],o=r.scale,a=i.scales[o],l=i.valToPos,c=r._space,h=l(10,o),u=l(9,o)-h>=c?bg:l(7,o)-h>=c?Cv:l(5,o)-h>=c?Rv:Bm;if(u==Bm){let d=bn(l(1,o)-h);if(d<c)return vd(t.slice().reverse(),a.distr,u,wi(c/d)).reverse()}return vd(t,a.distr,u,1)}function Iv(i,t,e,n,s){let r=i.axes[e],o=r.scale,a=r._space,l=i.valToPos,c=bn(l(1,o)-l(2,o));return c<a?vd(t.slice().reverse(),3,bg,wi(a/c)).reverse():t}function Lv(i,t,e,n){return n==null?Td:t==null?"":Rd(t)}var zm={show:!0,scale:"y",stroke:wd,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:xg,side:3,grid:Dd,ticks:_g,border:yg,font:Nd,lineGap:vg,rotate:0};function Dv(i,t){let e=3+(i||1)*2;return He(e*t,3)}function Nv(i,t){let{scale:e,idxs:n}=i.series[0],s=i._data[0],r=i.valToPos(s[n[0]],e,!0),o=i.valToPos(s[n[1]],e,!0),a=bn(o-r),l=i.series[t],c=a/(l.points.space*Le);return n[1]-n[0]<=c}var Gm={scale:null,auto:!0,sorted:0,min:Ve,max:-Ve},Sg=(i,t,e,n,s)=>s,Vm={show:!0,auto:!0,sorted:0,gaps:Sg,alpha:1,facets:[mn({},Gm,{scale:"x"}),mn({},Gm,{scale:"y"})]},Hm={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Sg,alpha:1,points:{show:Nv,filter:null},values:null,min:Ve,max:-Ve,idxs:[],path:null,clip:null};function Uv(i,t,e,n,s){return e/10}var Mg={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},kv=mn({},Mg,{time:!1,ori:1}),Wm={};function wg(i,t){let e=Wm[i];return e||(e={key:i,plots:[],sub(n){e.plots.push(n)},unsub(n){e.plots=e.plots.filter(s=>s!=n)},pub(n,s,r,o,a,l,c){for(let h=0;h<e.plots.length;h++)e.plots[h]!=s&&e.plots[h].pub(n,s,r,o,a,l,c)}},i!=null&&(Wm[i]=e)),e}var io=1,bd=2;function gr(i,t,e){let n=i.mode,s=i.series[t],r=n==2?i._data[t]:i._data,o=i.scales,a=i.bbox,l=r[0],c=n==2?r[1]:r[t],h=n==2?o[s.facets[0].scale]:o[i.series[0].scale],u=n==2?o[s.facets[1].scale]:o[s.scale],d=a.left,f=a.top,p=a.width,y=a.height,m=i.valToPosH,g=i.valToPosV;return h.ori==0?e(s,l,c,h,u,m,g,d,f,p,y,rc,ro,ac,Eg,Cg):e(s,l,c,h,u,g,m,f,d,y,p,oc,oo,Od,Ag,Rg)}function Ud(i,t){let e=0,n=0,s=Pe(i.bands,Pd);for(let r=0;r<s.length;r++){let o=s[r];o.series[0]==t?e=o.dir:o.series[1]==t&&(o.dir==1?n|=1:n|=2)}return[e,n==1?-1:n==2?1:n==3?2:0]}function Ov(i,t,e,n,s){let r=i.mode,o=i.series[t],a=r==2?o.facets[1].scale:o.scale,l=i.scales[a];return s==-1?l.min:s==1?l.max:l.distr==3?l.dir==1?l.min:l.max:0}function xs(i,t,e,n,s,r){return gr(i,t,(o,a,l,c,h,u,d,f,p,y,m)=>{let g=o.pxRound,v=c.dir*(c.ori==0?1:-1),E=c.ori==0?ro:oo,b,C;v==1?(b=e,C=n):(b=n,C=e);let A=g(u(a[b],c,y,f)),_=g(d(l[b],h,m,p)),T=g(u(a[C],c,y,f)),O=g(d(r==1?h.max:h.min,h,m,p)),L=new Path2D(s);return E(L,T,O),E(L,A,O),E(L,A,_),L})}function sc(i,t,e,n,s,r){let o=null;if(i.length>0){o=new Path2D;let a=t==0?ac:Od,l=e;for(let u=0;u<i.length;u++){let d=i[u];if(d[1]>d[0]){let f=d[0]-l;f>0&&a(o,l,n,f,n+r),l=d[1]}}let c=e+s-l,h=10;c>0&&a(o,l,n-h/2,c,n+r+h)}return o}function Fv(i,t,e){let n=i[i.length-1];n&&n[0]==t?n[1]=e:i.push([t,e])}function kd(i,t,e,n,s,r,o){let a=[],l=i.length;for(let c=s==1?e:n;c>=e&&c<=n;c+=s)if(t[c]===null){let u=c,d=c;if(s==1)for(;++c<=n&&t[c]===null;)d=c;else for(;--c>=e&&t[c]===null;)d=c;let f=r(i[u]),p=d==u?f:r(i[d]),y=u-s;f=o<=0&&y>=0&&y<l?r(i[y]):f;let g=d+s;p=o>=0&&g>=0&&g<l?r(i[g]):p,p>=f&&a.push([f,p])}return a}function Xm(i){return i==0?eg:i==1?vn:t=>ur(t,i)}function Tg(i){let t=i==0?rc:oc,e=i==0?(s,r,o,a,l,c)=>{s.arcTo(r,o,a,l,c)}:(s,r,o,a,l,c)=>{s.arcTo(o,r,l,a,c)},n=i==0?(s,r,o,a,l)=>{s.rect(r,o,a,l)}:(s,r,o,a,l)=>{s.rect(o,r,l,a)};return(s,r,o,a,l,c=0,h=0)=>{c==0&&h==0?n(s,r,o,a,l):(c=Ni(c,a/2,l/2),h=Ni(h,a/2,l/2),t(s,r+c,o),e(s,r+a,o,r+a,o+l,c),e(s,r+a,o+l,r,o+l,h),e(s,r,o+l,r,o,h),e(s,r,o,r+a,o,c),s.closePath())}}var rc=(i,t,e)=>{i.moveTo(t,e)},oc=(i,t,e)=>{i.moveTo(e,t)},ro=(i,t,e)=>{i.lineTo(t,e)},oo=(i,t,e)=>{i.lineTo(e,t)},ac=Tg(0),Od=Tg(1),Eg=(i,t,e,n,s,r)=>{i.arc(t,e,n,s,r)},Ag=(i,t,e,n,s,r)=>{i.arc(e,t,n,s,r)},Cg=(i,t,e,n,s,r,o)=>{i.bezierCurveTo(t,e,n,s,r,o)},Rg=(i,t,e,n,s,r,o)=>{i.bezierCurveTo(e,t,s,n,o,r)};function Pg(i){return(t,e,n,s,r)=>gr(t,e,(o,a,l,c,h,u,d,f,p,y,m)=>{let{pxRound:g,points:v}=o,E,b;c.ori==0?(E=rc,b=Eg):(E=oc,b=Ag);let C=He(v.width*Le,3),A=(v.size-v.width)/2*Le,_=He(A*2,3),T=new Path2D,O=new Path2D,{left:L,top:I,width:V,height:W}=t.bbox;ac(O,L-_,I-_,V+_*2,W+_*2);let D=G=>{if(l[G]!=null){let q=g(u(a[G],c,y,f)),z=g(d(l[G],h,m,p));E(T,q+A,z),b(T,q,z,A,0,Kl*2)}};if(r)r.forEach(D);else for(let G=n;G<=s;G++)D(G);return{stroke:C>0?T:null,fill:T,clip:O,flags:io|bd}})}function Ig(i){return(t,e,n,s,r,o)=>{n!=s&&(r!=n&&o!=n&&i(t,e,n),r!=s&&o!=s&&i(t,e,s),i(t,e,o))}}var Bv=Ig(ro),zv=Ig(oo);function Lg(i){let t=Pe(i?.alignGaps,0);return(e,n,s,r)=>gr(e,n,(o,a,l,c,h,u,d,f,p,y,m)=>{[s,r]=tc(l,s,r);let g=o.pxRound,v=W=>g(u(W,c,y,f)),E=W=>g(d(W,h,m,p)),b,C;c.ori==0?(b=ro,C=Bv):(b=oo,C=zv);let A=c.dir*(c.ori==0?1:-1),_={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:io},T=_.stroke,O=!1;if(r-s>=y*4){let W=ht=>e.posToVal(ht,c.key,!0),D=null,G=null,q,z,ct,K=v(a[A==1?s:r]),Q=v(a[s]),et=v(a[r]),ft=W(A==1?Q+1:et-1);for(let ht=A==1?s:r;ht>=s&&ht<=r;ht+=A){let tt=a[ht],xt=(A==1?tt<ft:tt>ft)?K:v(tt),Lt=l[ht];xt==K?Lt!=null?(z=Lt,D==null?(b(T,xt,E(z)),q=D=G=z):z<D?D=z:z>G&&(G=z)):Lt===null&&(O=!0):(D!=null&&C(T,K,E(D),E(G),E(q),E(z)),Lt!=null?(z=Lt,b(T,xt,E(z)),D=G=q=z):(D=G=null,Lt===null&&(O=!0)),K=xt,ft=W(K+A))}D!=null&&D!=G&&ct!=K&&C(T,K,E(D),E(G),E(q),E(z))}else for(let W=A==1?s:r;W>=s&&W<=r;W+=A){let D=l[W];D===null?O=!0:D!=null&&b(T,v(a[W]),E(D))}let[I,V]=Ud(e,n);if(o.fill!=null||I!=0){let W=_.fill=new Path2D(T),D=o.fillTo(e,n,o.min,o.max,I),G=E(D),q=v(a[s]),z=v(a[r]);A==-1&&([z,q]=[q,z]),b(W,z,G),b(W,q,G)}if(!o.spanGaps){let W=[];O&&W.push(...kd(a,l,s,r,A,v,t)),_.gaps=W=o.gaps(e,n,s,r,W),_.clip=sc(W,c.ori,f,p,y,m)}return V!=0&&(_.band=V==2?[xs(e,n,s,r,T,-1),xs(e,n,s,r,T,1)]:xs(e,n,s,r,T,V)),_})}function Gv(i){let t=Pe(i.align,1),e=Pe(i.ascDesc,!1),n=Pe(i.alignGaps,0),s=Pe(i.extend,!1);return(r,o,a,l)=>gr(r,o,(c,h,u,d,f,p,y,m,g,v,E)=>{[a,l]=tc(u,a,l);let b=c.pxRound,{left:C,width:A}=r.bbox,_=Q=>b(p(Q,d,v,m)),T=Q=>b(y(Q,f,E,g)),O=d.ori==0?ro:oo,L={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:io},I=L.stroke,V=d.dir*(d.ori==0?1:-1),W=T(u[V==1?a:l]),D=_(h[V==1?a:l]),G=D,q=D;s&&t==-1&&(q=C,O(I,q,W)),O(I,D,W);for(let Q=V==1?a:l;Q>=a&&Q<=l;Q+=V){let et=u[Q];if(et==null)continue;let ft=_(h[Q]),ht=T(et);t==1?O(I,ft,W):O(I,G,ht),O(I,ft,ht),W=ht,G=ft}let z=G;s&&t==1&&(z=C+A,O(I,z,W));let[ct,K]=Ud(r,o);if(c.fill!=null||ct!=0){let Q=L.fill=new Path2D(I),et=c.fillTo(r,o,c.min,c.max,ct),ft=T(et);O(Q,z,ft),O(Q,q,ft)}if(!c.spanGaps){let Q=[];Q.push(...kd(h,u,a,l,V,_,n));let et=c.width*Le/2,ft=e||t==1?et:-et,ht=e||t==-1?-et:et;Q.forEach(tt=>{tt[0]+=ft,tt[1]+=ht}),L.gaps=Q=c.gaps(r,o,a,l,Q),L.clip=sc(Q,d.ori,m,g,v,E)}return K!=0&&(L.band=K==2?[xs(r,o,a,l,I,-1),xs(r,o,a,l,I,1)]:xs(r,o,a,l,I,K)),L})}function $m(i,t,e,n,s,r,o=Ve){if(i.length>1){let a=null;for(let l=0,c=1/0;l<i.length;l++)if(t[l]!==void 0){if(a!=null){let h=bn(i[l]-i[a]);h<c&&(c=h,o=bn(e(i[l],n,s,r)-e(i[a],n,s,r)))}a=l}}return o}function Vv(i){i=i||ma;let t=Pe(i.size,[.6,Ve,1]),e=i.align||0,n=i.gap||0,s=i.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=Ee(s),o=1-t[0],a=Pe(t[1],Ve),l=Pe(t[2],1),c=Pe(i.disp,ma),h=Pe(i.each,f=>{}),{fill:u,stroke:d}=c;return(f,p,y,m)=>gr(f,p,(g,v,E,b,C,A,_,T,O,L,I)=>{let V=g.pxRound,W=e,D=n*Le,G=a*Le,q=l*Le,z,ct;b.ori==0?[z,ct]=r(f,p):[ct,z]=r(f,p);let K=b.dir*(b.ori==0?1:-1),Q=b.ori==0?ac:Od,et=b.ori==0?h:(St,Xt,ce,Tt,Ne,Yt,Qt)=>{h(St,Xt,ce,Ne,Tt,Qt,Yt)},ft=Pe(f.bands,Pd).find(St=>St.series[0]==p),ht=ft!=null?ft.dir:0,tt=g.fillTo(f,p,g.min,g.max,ht),_t=V(_(tt,C,I,O)),xt,Lt,wt,Vt=L,ie=V(g.width*Le),Kt=!1,se=null,ne=null,ot=null,vt=null;u!=null&&(ie==0||d!=null)&&(Kt=!0,se=u.values(f,p,y,m),ne=new Map,new Set(se).forEach(St=>{St!=null&&ne.set(St,new Path2D)}),ie>0&&(ot=d.values(f,p,y,m),vt=new Map,new Set(ot).forEach(St=>{St!=null&&vt.set(St,new Path2D)})));let{x0:yt,size:Ft}=c;if(yt!=null&&Ft!=null){W=1,v=yt.values(f,p,y,m),yt.unit==2&&(v=v.map(ce=>f.posToVal(T+ce*L,b.key,!0)));let St=Ft.values(f,p,y,m);Ft.unit==2?Lt=St[0]*L:Lt=A(St[0],b,L,T)-A(0,b,L,T),Vt=$m(v,E,A,b,L,T,Vt),wt=Vt-Lt+D}else Vt=$m(v,E,A,b,L,T,Vt),wt=Vt*o+D,Lt=Vt-wt;wt<1&&(wt=0),ie>=Lt/2&&(ie=0),wt<5&&(V=eg);let Dt=wt>0,te=Vt-wt-(Dt?ie:0);Lt=V(yd(te,q,G)),xt=(W==0?Lt/2:W==K?0:Lt)-W*K*((W==0?D/2:0)+(Dt?ie/2:0));let Bt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},pe=Kt?null:new Path2D,ue=null;if(ft!=null)ue=f.data[ft.series[1]];else{let{y0:St,y1:Xt}=c;St!=null&&Xt!=null&&(E=Xt.values(f,p,y,m),ue=St.values(f,p,y,m))}let _e=z*Lt,U=ct*Lt;for(let St=K==1?y:m;St>=y&&St<=m;St+=K){let Xt=E[St];if(Xt==null)continue;if(ue!=null){let $=ue[St]??0;if(Xt-$==0)continue;_t=_($,C,I,O)}let ce=b.distr!=2||c!=null?v[St]:St,Tt=A(ce,b,L,T),Ne=_(Pe(Xt,tt),C,I,O),Yt=V(Tt-xt),Qt=V($n(Ne,_t)),R=V(Ni(Ne,_t)),S=Qt-R;if(Xt!=null){let $=Xt<0?U:_e,dt=Xt<0?_e:U;Kt?(ie>0&&ot[St]!=null&&Q(vt.get(ot[St]),Yt,R+ri(ie/2),Lt,$n(0,S-ie),$,dt),se[St]!=null&&Q(ne.get(se[St]),Yt,R+ri(ie/2),Lt,$n(0,S-ie),$,dt)):Q(pe,Yt,R+ri(ie/2),Lt,$n(0,S-ie),$,dt),et(f,p,St,Yt-ie/2,R,Lt+ie,S)}}return ie>0?Bt.stroke=Kt?vt:pe:Kt||(Bt._fill=g.width==0?g._fill:g._stroke??g._fill,Bt.width=0),Bt.fill=Kt?ne:pe,Bt})}function Hv(i,t){let e=Pe(t?.alignGaps,0);return(n,s,r,o)=>gr(n,s,(a,l,c,h,u,d,f,p,y,m,g)=>{[r,o]=tc(c,r,o);let v=a.pxRound,E=z=>v(d(z,h,m,p)),b=z=>v(f(z,u,g,y)),C,A,_;h.ori==0?(C=rc,_=ro,A=Cg):(C=oc,_=oo,A=Rg);let T=h.dir*(h.ori==0?1:-1),O=E(l[T==1?r:o]),L=O,I=[],V=[];for(let z=T==1?r:o;z>=r&&z<=o;z+=T)if(c[z]!=null){let K=l[z],Q=E(K);I.push(L=Q),V.push(b(c[z]))}let W={stroke:i(I,V,C,_,A,v),fill:null,clip:null,band:null,gaps:null,flags:io},D=W.stroke,[G,q]=Ud(n,s);if(a.fill!=null||G!=0){let z=W.fill=new Path2D(D),ct=a.fillTo(n,s,a.min,a.max,G),K=b(ct);_(z,L,K),_(z,O,K)}if(!a.spanGaps){let z=[];z.push(...kd(l,c,r,o,T,E,e)),W.gaps=z=a.gaps(n,s,r,o,z),W.clip=sc(z,h.ori,p,y,m,g)}return q!=0&&(W.band=q==2?[xs(n,s,r,o,D,-1),xs(n,s,r,o,D,1)]:xs(n,s,r,o,D,q)),W})}function Wv(i){return Hv(Xv,i)}function Xv(i,t,e,n,s,r){let o=i.length;if(o<2)return null;let a=new Path2D;if(e(a,i[0],t[0]),o==2)n(a,i[1],t[1]);else{let l=Array(o),c=Array(o-1),h=Array(o-1),u=Array(o-1);for(let d=0;d<o-1;d++)h[d]=t[d+1]-t[d],u[d]=i[d+1]-i[d],c[d]=h[d]/u[d];l[0]=c[0];for(let d=1;d<o-1;d++)c[d]===0||c[d-1]===0||c[d-1]>0!=c[d]>0?l[d]=0:(l[d]=3*(u[d-1]+u[d])/((2*u[d]+u[d-1])/c[d-1]+(u[d]+2*u[d-1])/c[d]),isFinite(l[d])||(l[d]=0));l[o-1]=c[o-2];for(let d=0;d<o-1;d++)s(a,i[d]+u[d]/3,t[d]+l[d]*u[d]/3,i[d+1]-u[d]/3,t[d+1]-l[d+1]*u[d]/3,i[d+1],t[d+1])}return a}var Sd=new Set;function qm(){for(let i of Sd)i.syncRect(!0)}so&&(pr(Tx,Qr,qm),pr(Ex,Qr,qm,!0),pr(Jl,Qr,()=>{Pn.pxRatio=Le}));var $v=Lg(),qv=Pg();function Ym(i,t,e,n){return(n?[i[0],i[1]].concat(i.slice(2)):[i[0]].concat(i.slice(1))).map((r,o)=>Md(r,o,t,e))}function Yv(i,t){return i.map((e,n)=>n==0?{}:mn({},t,e))}function Md(i,t,e,n){return mn({},t==0?e:n,i)}function Dg(i,t,e){return t==null?eo:[t,e]}var Zv=Dg;function Kv(i,t,e){return t==null?eo:jl(t,e,Cd,!0)}function Ng(i,t,e,n){return t==null?eo:ec(t,e,i.scales[n].log,!1)}var Jv=Ng;function Ug(i,t,e,n){return t==null?eo:Ad(t,e,i.scales[n].log,!1)}var jv=Ug;function Qv(i,t,e,n,s){let r=$n(Em(i),Em(t)),o=t-i,a=Di(s/n*o,e);do{let l=e[a],c=n*l/o;if(c>=s&&r+(l<5?Ws.get(l):0)<=17)return[l,c]}while(++a<e.length);return[0,0]}function Zm(i){let t,e;return i=i.replace(/(\d+)px/,(n,s)=>(t=vn((e=+s)*Le))+"px"),[i,t,e]}function tb(i){i.show&&[i.font,i.labelFont].forEach(t=>{let e=He(t[2]*Le,1);t[0]=t[0].replace(/[0-9.]+px/,e+"px"),t[1]=e})}function Pn(i,t,e){let n={mode:Pe(i.mode,1)},s=n.mode;function r(x,M,P,N){let H=M.valToPct(x);return N+P*(M.dir==-1?1-H:H)}function o(x,M,P,N){let H=M.valToPct(x);return N+P*(M.dir==-1?H:1-H)}function a(x,M,P,N){return M.ori==0?r(x,M,P,N):o(x,M,P,N)}n.valToPosH=r,n.valToPosV=o;let l=!1;n.status=0;let c=n.root=Mi(ax);if(i.id!=null&&(c.id=i.id),si(c,i.class),i.title){let x=Mi(hx,c);x.textContent=i.title}let h=Li("canvas"),u=n.ctx=h.getContext("2d"),d=Mi(ux,c);pr("click",d,x=>{x.target===p&&($e!=Xr||je!=$r)&&Nn.click(n,x)},!0);let f=n.under=Mi(dx,d);d.appendChild(h);let p=n.over=Mi(fx,d);i=no(i);let y=+Pe(i.pxAlign,1),m=Xm(y);(i.plugins||[]).forEach(x=>{x.opts&&(i=x.opts(n,i)||i)});let g=i.ms||.001,v=n.series=s==1?Ym(i.series||[],Fm,Hm,!1):Yv(i.series||[null],Vm),E=n.axes=Ym(i.axes||[],Om,zm,!0),b=n.scales={},C=n.bands=i.bands||[];C.forEach(x=>{x.fill=Ee(x.fill||null),x.dir=Pe(x.dir,-1)});let A=s==2?v[1].facets[0].scale:v[0].scale,_={axes:ms,series:Se},T=(i.drawOrder||["axes","series"]).map(x=>_[x]);function O(x){let M=x.distr==3?P=>ys(P>0?P:x.clamp(n,P,x.min,x.max,x.key)):x.distr==4?P=>hd(P,x.asinh):x.distr==100?P=>x.fwd(P):P=>P;return P=>{let N=M(P),{_min:H,_max:J}=x,lt=J-H;return(N-H)/lt}}function L(x){let M=b[x];if(M==null){let P=(i.scales||ma)[x]||ma;if(P.from!=null){L(P.from);let N=mn({},b[P.from],P,{key:x});N.valToPct=O(N),b[x]=N}else{M=b[x]=mn({},x==A?Mg:kv,P),M.key=x;let N=M.time,H=M.range,J=Hs(H);if((x!=A||s==2&&!N)&&(J&&(H[0]==null||H[1]==null)&&(H={min:H[0]==null?Mm:{mode:1,hard:H[0],soft:H[0]},max:H[1]==null?Mm:{mode:1,hard:H[1],soft:H[1]}},J=!1),!J&&ic(H))){let lt=H;H=(pt,At,zt)=>At==null?eo:jl(At,zt,lt)}M.range=Ee(H||(N?Zv:x==A?M.distr==3?Jv:M.distr==4?jv:Dg:M.distr==3?Ng:M.distr==4?Ug:Kv)),M.auto=Ee(J?!1:M.auto),M.clamp=Ee(M.clamp||Uv),M._min=M._max=null,M.valToPct=O(M)}}}L("x"),L("y"),s==1&&v.forEach(x=>{L(x.scale)}),E.forEach(x=>{L(x.scale)});for(let x in i.scales)L(x);let I=b[A],V=I.distr,W,D;I.ori==0?(si(c,lx),W=r,D=o):(si(c,cx),W=o,D=r);let G={};for(let x in b){let M=b[x];(M.min!=null||M.max!=null)&&(G[x]={min:M.min,max:M.max},M.min=M.max=null)}let q=i.tzDate||(x=>new Date(vn(x/g))),z=i.fmtDate||Id,ct=g==1?lv(q):uv(q),K=Nm(q,Dm(g==1?av:hv,z)),Q=km(q,Um(fv,z)),et=[],ft=n.legend=mn({},gv,i.legend),ht=n.cursor=mn({},Sv,{drag:{y:s==2}},i.cursor),tt=ft.show,_t=ht.show,xt=ft.markers;ft.idxs=et,xt.width=Ee(xt.width),xt.dash=Ee(xt.dash),xt.stroke=Ee(xt.stroke),xt.fill=Ee(xt.fill);let Lt,wt,Vt,ie=[],Kt=[],se,ne=!1,ot={};if(ft.live){let x=v[1]?v[1].values:null;ne=x!=null,se=ne?x(n,1,0):{_:0};for(let M in se)ot[M]=Td}if(tt)if(Lt=Li("table",xx,c),Vt=Li("tbody",null,Lt),ft.mount(n,Lt),ne){wt=Li("thead",null,Lt,Vt);let x=Li("tr",null,wt);Li("th",null,x);for(var vt in se)Li("th",hm,x).textContent=vt}else si(Lt,bx),ft.live&&si(Lt,vx);let yt={show:!0},Ft={show:!1};function Dt(x,M){if(M==0&&(ne||!ft.live||s==2))return eo;let P=[],N=Li("tr",Sx,Vt,Vt.childNodes[M]);si(N,x.class),x.show||si(N,fr);let H=Li("th",null,N);if(xt.show){let pt=Mi(Mx,H);if(M>0){let At=xt.width(n,M);At&&(pt.style.border=At+"px "+xt.dash(n,M)+" "+xt.stroke(n,M)),pt.style.background=xt.fill(n,M)}}let J=Mi(hm,H);x.label instanceof HTMLElement?J.appendChild(x.label):J.textContent=x.label,M>0&&(xt.show||(J.style.color=x.width>0?xt.stroke(n,M):xt.fill(n,M)),Bt("click",H,pt=>{if(ht._lock)return;oe(pt);let At=v.indexOf(x);if((pt.ctrlKey||pt.metaKey)!=ft.isolate){let zt=v.some((Gt,Wt)=>Wt>0&&Wt!=At&&Gt.show);v.forEach((Gt,Wt)=>{Wt>0&&Zi(Wt,zt?Wt==At?yt:Ft:yt,!0,pn.setSeries)})}else Zi(At,{show:!x.show},!0,pn.setSeries)},!1),ae&&Bt(pm,H,pt=>{ht._lock||(oe(pt),Zi(v.indexOf(x),Yr,!0,pn.setSeries))},!1));for(var lt in se){let pt=Li("td",wx,N);pt.textContent="--",P.push(pt)}return[N,P]}let te=new Map;function Bt(x,M,P,N=!0){let H=te.get(M)||{},J=ht.bind[x](n,M,P,N);J&&(pr(x,M,H[x]=J),te.set(M,H))}function pe(x,M,P){let N=te.get(M)||{};for(let H in N)(x==null||H==x)&&(_d(H,M,N[H]),delete N[H]);x==null&&te.delete(M)}let ue=0,_e=0,U=0,St=0,Xt=0,ce=0,Tt=Xt,Ne=ce,Yt=U,Qt=St,R=0,S=0,$=0,dt=0;n.bbox={};let at=!1,Mt=!1,Et=!1,nt=!1,st=!1,mt=!1;function k(x,M,P){(P||x!=n.width||M!=n.height)&&rt(x,M),ye(!1),Et=!0,Mt=!0,On()}function rt(x,M){n.width=ue=U=x,n.height=_e=St=M,Xt=ce=0,Ct(),Jt();let P=n.bbox;R=P.left=ur(Xt*Le,.5),S=P.top=ur(ce*Le,.5),$=P.width=ur(U*Le,.5),dt=P.height=ur(St*Le,.5)}let it=3;function Rt(){let x=!1,M=0;for(;!x;){M++;let P=Vr(M),N=Yi(M);x=M==it||P&&N,x||(rt(n.width,n.height),Mt=!0)}}function bt({width:x,height:M}){k(x,M)}n.setSize=bt;function Ct(){let x=!1,M=!1,P=!1,N=!1;E.forEach((H,J)=>{if(H.show&&H._show){let{side:lt,_size:pt}=H,At=lt%2,zt=H.label!=null?H.labelSize:0,Gt=pt+zt;Gt>0&&(At?(U-=Gt,lt==3?(Xt+=Gt,N=!0):P=!0):(St-=Gt,lt==0?(ce+=Gt,x=!0):M=!0))}}),$i[0]=x,$i[1]=P,$i[2]=M,$i[3]=N,U-=Ci[1]+Ci[3],Xt+=Ci[3],St-=Ci[2]+Ci[0],ce+=Ci[0]}function Jt(){let x=Xt+U,M=ce+St,P=Xt,N=ce;function H(J,lt){switch(J){case 1:return x+=lt,x-lt;case 2:return M+=lt,M-lt;case 3:return P-=lt,P+lt;case 0:return N-=lt,N+lt}}E.forEach((J,lt)=>{if(J.show&&J._show){let pt=J.side;J._pos=H(pt,J._size),J.label!=null&&(J._lpos=H(pt,J.labelSize))}})}if(ht.dataIdx==null){let x=ht.hover,M=x.skip=new Set(x.skip??[]);M.add(void 0);let P=x.prox=Ee(x.prox),N=x.bias??=0;ht.dataIdx=(H,J,lt,pt)=>{if(J==0)return lt;let At=lt,zt=P(H,J,lt,pt)??Ve,Gt=zt>=0&&zt<Ve,Wt=I.ori==0?U:St,fe=ht.left,Ie=t[0],Re=t[J];if(M.has(Re[lt])){At=null;let we=null,re=null,jt;if(N==0||N==-1)for(jt=lt;we==null&&jt-- >0;)M.has(Re[jt])||(we=jt);if(N==0||N==1)for(jt=lt;re==null&&jt++<Re.length;)M.has(Re[jt])||(re=jt);if(we!=null||re!=null)if(Gt){let Ye=we==null?-1/0:W(Ie[we],I,Wt,0),on=re==null?1/0:W(Ie[re],I,Wt,0),Rn=fe-Ye,ze=on-fe;Rn<=ze?Rn<=zt&&(At=we):ze<=zt&&(At=re)}else At=re==null?we:we==null?re:lt-we<=re-lt?we:re}else Gt&&bn(fe-W(Ie[lt],I,Wt,0))>zt&&(At=null);return At}}let oe=x=>{ht.event=x};ht.idxs=et,ht._lock=!1;let ut=ht.points;ut.show=Ee(ut.show),ut.size=Ee(ut.size),ut.stroke=Ee(ut.stroke),ut.width=Ee(ut.width),ut.fill=Ee(ut.fill);let $t=n.focus=mn({},i.focus||{alpha:.3},ht.focus),ae=$t.prox>=0,Nt=ae&&ut.one,me=[],Xe=[],Gn=[];function ta(x,M){let P=ut.show(n,M);if(P instanceof HTMLElement)return si(P,yx),si(P,x.class),Qi(P,-10,-10,U,St),p.insertBefore(P,me[M]),P}function Br(x,M){if(s==1||M>0){let P=s==1&&b[x.scale].time,N=x.value;x.value=P?Rm(N)?km(q,Um(N,z)):N||Q:N||Lv,x.label=x.label||(P?wv:Mv)}if(Nt||M>0){x.width=x.width==null?1:x.width,x.paths=x.paths||$v||kx,x.fillTo=Ee(x.fillTo||Ov),x.pxAlign=+Pe(x.pxAlign,y),x.pxRound=Xm(x.pxAlign),x.stroke=Ee(x.stroke||null),x.fill=Ee(x.fill||null),x._stroke=x._fill=x._paths=x._focus=null;let P=Dv($n(1,x.width),1),N=x.points=mn({},{size:P,width:$n(1,P*.2),stroke:x.stroke,space:P*2,paths:qv,_stroke:null,_fill:null},x.points);N.show=Ee(N.show),N.filter=Ee(N.filter),N.fill=Ee(N.fill),N.stroke=Ee(N.stroke),N.paths=Ee(N.paths),N.pxAlign=x.pxAlign}if(tt){let P=Dt(x,M);ie.splice(M,0,P[0]),Kt.splice(M,0,P[1]),ft.values.push(null)}if(_t){et.splice(M,0,null);let P=null;Nt?M==0&&(P=ta(x,M)):M>0&&(P=ta(x,M)),me.splice(M,0,P),Xe.splice(M,0,0),Gn.splice(M,0,0)}Cn("addSeries",M)}function Xu(x,M){M=M??v.length,x=s==1?Md(x,M,Fm,Hm):Md(x,M,{},Vm),v.splice(M,0,x),Br(v[M],M)}n.addSeries=Xu;function Nl(x){if(v.splice(x,1),tt){ft.values.splice(x,1),Kt.splice(x,1);let M=ie.splice(x,1)[0];pe(null,M.firstChild),M.remove()}_t&&(et.splice(x,1),me.splice(x,1)[0].remove(),Xe.splice(x,1),Gn.splice(x,1)),Cn("delSeries",x)}n.delSeries=Nl;let $i=[!1,!1,!1,!1];function ds(x,M){if(x._show=x.show,x.show){let P=x.side%2,N=b[x.scale];N==null&&(x.scale=P?v[1].scale:A,N=b[x.scale]);let H=N.time;x.size=Ee(x.size),x.space=Ee(x.space),x.rotate=Ee(x.rotate),Hs(x.incrs)&&x.incrs.forEach(lt=>{!Ws.has(lt)&&Ws.set(lt,sg(lt))}),x.incrs=Ee(x.incrs||(N.distr==2?sv:H?g==1?ov:cv:dr)),x.splits=Ee(x.splits||(H&&N.distr==1?ct:N.distr==3?xd:N.distr==4?Av:Ev)),x.stroke=Ee(x.stroke),x.grid.stroke=Ee(x.grid.stroke),x.ticks.stroke=Ee(x.ticks.stroke),x.border.stroke=Ee(x.border.stroke);let J=x.values;x.values=Hs(J)&&!Hs(J[0])?Ee(J):H?Hs(J)?Nm(q,Dm(J,z)):Rm(J)?dv(q,J):J||K:J||Tv,x.filter=Ee(x.filter||(N.distr>=3&&N.log==10?Pv:N.distr==3&&N.log==2?Iv:ng)),x.font=Zm(x.font),x.labelFont=Zm(x.labelFont),x._size=x.size(n,null,M,0),x._space=x._rotate=x._incrs=x._found=x._splits=x._values=null,x._size>0&&($i[M]=!0,x._el=Mi(px,d))}}function fs(x,M,P,N){let[H,J,lt,pt]=P,At=M%2,zt=0;return At==0&&(pt||J)&&(zt=M==0&&!H||M==2&&!lt?vn(Om.size/3):0),At==1&&(H||lt)&&(zt=M==1&&!J||M==3&&!pt?vn(zm.size/2):0),zt}let ea=n.padding=(i.padding||[fs,fs,fs,fs]).map(x=>Ee(Pe(x,fs))),Ci=n._padding=ea.map((x,M)=>x(n,M,$i,0)),sn,ln=null,cn=null,qi=s==1?v[0].idxs:null,ti=null,Os=!1;function na(x,M){if(t=x??[],n.data=n._data=t,s==2){sn=0;for(let P=1;P<v.length;P++)sn+=t[P][0].length}else{t.length==0&&(n.data=n._data=t=[[]]),ti=t[0],sn=ti.length;let P=t;if(V==2){P=t.slice();let N=P[0]=Array(sn);for(let H=0;H<sn;H++)N[H]=H}n._data=t=P}if(ye(!0),Cn("setData"),V==2&&(Et=!0),M!==!1){let P=I;P.auto(n,Os)?ia():zs(A,P.min,P.max),nt=nt||ht.left>=0,mt=!0,On()}}n.setData=na;function ia(){Os=!0;let x,M;s==1&&(sn>0?(ln=qi[0]=0,cn=qi[1]=sn-1,x=t[0][ln],M=t[0][cn],V==2?(x=ln,M=cn):x==M&&(V==3?[x,M]=ec(x,x,I.log,!1):V==4?[x,M]=Ad(x,x,I.log,!1):I.time?M=x+vn(86400/g):[x,M]=jl(x,M,Cd,!0))):(ln=qi[0]=x=null,cn=qi[1]=M=null)),zs(A,x,M)}let zr,Fs,Gr,w,F,j,Y,Z,Pt,Ut;function It(x,M,P,N,H,J){x??=dm,P??=Pd,N??="butt",H??=dm,J??="round",x!=zr&&(u.strokeStyle=zr=x),H!=Fs&&(u.fillStyle=Fs=H),M!=Gr&&(u.lineWidth=Gr=M),J!=F&&(u.lineJoin=F=J),N!=j&&(u.lineCap=j=N),P!=w&&u.setLineDash(w=P)}function kt(x,M,P,N){M!=Fs&&(u.fillStyle=Fs=M),x!=Y&&(u.font=Y=x),P!=Z&&(u.textAlign=Z=P),N!=Pt&&(u.textBaseline=Pt=N)}function Zt(x,M,P,N,H=0){if(N.length>0&&x.auto(n,Os)&&(M==null||M.min==null)){let J=Pe(ln,0),lt=Pe(cn,N.length-1),pt=P.min==null?Px(N,J,lt,H,x.distr==3):[P.min,P.max];x.min=Ni(x.min,P.min=pt[0]),x.max=$n(x.max,P.max=pt[1])}}let he={min:null,max:null};function be(){for(let N in b){let H=b[N];G[N]==null&&(H.min==null||G[A]!=null&&H.auto(n,Os))&&(G[N]=he)}for(let N in b){let H=b[N];G[N]==null&&H.from!=null&&G[H.from]!=null&&(G[N]=he)}G[A]!=null&&ye(!0);let x={};for(let N in G){let H=G[N];if(H!=null){let J=x[N]=no(b[N],Bx);if(H.min!=null)mn(J,H);else if(N!=A||s==2)if(sn==0&&J.from==null){let lt=J.range(n,null,null,N);J.min=lt[0],J.max=lt[1]}else J.min=Ve,J.max=-Ve}}if(sn>0){v.forEach((N,H)=>{if(s==1){let J=N.scale,lt=G[J];if(lt==null)return;let pt=x[J];if(H==0){let At=pt.range(n,pt.min,pt.max,J);pt.min=At[0],pt.max=At[1],ln=Di(pt.min,t[0]),cn=Di(pt.max,t[0]),cn-ln>1&&(t[0][ln]<pt.min&&ln++,t[0][cn]>pt.max&&cn--),N.min=ti[ln],N.max=ti[cn]}else N.show&&N.auto&&Zt(pt,lt,N,t[H],N.sorted);N.idxs[0]=ln,N.idxs[1]=cn}else if(H>0&&N.show&&N.auto){let[J,lt]=N.facets,pt=J.scale,At=lt.scale,[zt,Gt]=t[H],Wt=x[pt],fe=x[At];Wt!=null&&Zt(Wt,G[pt],J,zt,J.sorted),fe!=null&&Zt(fe,G[At],lt,Gt,lt.sorted),N.min=lt.min,N.max=lt.max}});for(let N in x){let H=x[N],J=G[N];if(H.from==null&&(J==null||J.min==null)){let lt=H.range(n,H.min==Ve?null:H.min,H.max==-Ve?null:H.max,N);H.min=lt[0],H.max=lt[1]}}}for(let N in x){let H=x[N];if(H.from!=null){let J=x[H.from];if(J.min==null)H.min=H.max=null;else{let lt=H.range(n,J.min,J.max,N);H.min=lt[0],H.max=lt[1]}}}let M={},P=!1;for(let N in x){let H=x[N],J=b[N];if(J.min!=H.min||J.max!=H.max){J.min=H.min,J.max=H.max;let lt=J.distr;J._min=lt==3?ys(J.min):lt==4?hd(J.min,J.asinh):lt==100?J.fwd(J.min):J.min,J._max=lt==3?ys(J.max):lt==4?hd(J.max,J.asinh):lt==100?J.fwd(J.max):J.max,M[N]=P=!0}}if(P){v.forEach((N,H)=>{s==2?H>0&&M.y&&(N._paths=null):M[N.scale]&&(N._paths=null)});for(let N in M)Et=!0,Cn("setScale",N);_t&&ht.left>=0&&(nt=mt=!0)}for(let N in G)G[N]=null}function qt(x){let M=yd(ln-1,0,sn-1),P=yd(cn+1,0,sn-1);for(;x[M]==null&&M>0;)M--;for(;x[P]==null&&P<sn-1;)P++;return[M,P]}function Se(){if(sn>0){let x=v.some(M=>M._focus)&&Ut!=$t.alpha;x&&(u.globalAlpha=Ut=$t.alpha),v.forEach((M,P)=>{if(P>0&&M.show&&(tn(P,!1),tn(P,!0),M._paths==null)){let N=Ut;Ut!=M.alpha&&(u.globalAlpha=Ut=M.alpha);let H=s==2?[0,t[P][0].length-1]:qt(t[P]);M._paths=M.paths(n,P,H[0],H[1]),Ut!=N&&(u.globalAlpha=Ut=N)}}),v.forEach((M,P)=>{if(P>0&&M.show){let N=Ut;Ut!=M.alpha&&(u.globalAlpha=Ut=M.alpha),M._paths!=null&&Oe(P,!1);{let H=M._paths!=null?M._paths.gaps:null,J=M.points.show(n,P,ln,cn,H),lt=M.points.filter(n,P,J,H);(J||lt)&&(M.points._paths=M.points.paths(n,P,ln,cn,lt),Oe(P,!0))}Ut!=N&&(u.globalAlpha=Ut=N),Cn("drawSeries",P)}}),x&&(u.globalAlpha=Ut=1)}}function tn(x,M){let P=M?v[x].points:v[x];P._stroke=P.stroke(n,x),P._fill=P.fill(n,x)}function Oe(x,M){let P=M?v[x].points:v[x],{stroke:N,fill:H,clip:J,flags:lt,_stroke:pt=P._stroke,_fill:At=P._fill,_width:zt=P.width}=P._paths;zt=He(zt*Le,3);let Gt=null,Wt=zt%2/2;M&&At==null&&(At=zt>0?"#fff":pt);let fe=P.pxAlign==1&&Wt>0;if(fe&&u.translate(Wt,Wt),!M){let Ie=R-zt/2,Re=S-zt/2,we=$+zt,re=dt+zt;Gt=new Path2D,Gt.rect(Ie,Re,we,re)}M?Ht(pt,zt,P.dash,P.cap,At,N,H,lt,J):Fe(x,pt,zt,P.dash,P.cap,At,N,H,lt,Gt,J),fe&&u.translate(-Wt,-Wt)}function Fe(x,M,P,N,H,J,lt,pt,At,zt,Gt){let Wt=!1;At!=0&&C.forEach((fe,Ie)=>{if(fe.series[0]==x){let Re=v[fe.series[1]],we=t[fe.series[1]],re=(Re._paths||ma).band;Hs(re)&&(re=fe.dir==1?re[0]:re[1]);let jt,Ye=null;Re.show&&re&&Lx(we,ln,cn)?(Ye=fe.fill(n,Ie)||J,jt=Re._paths.clip):re=null,Ht(M,P,N,H,Ye,lt,pt,At,zt,Gt,jt,re),Wt=!0}}),Wt||Ht(M,P,N,H,J,lt,pt,At,zt,Gt)}let xn=io|bd;function Ht(x,M,P,N,H,J,lt,pt,At,zt,Gt,Wt){It(x,M,P,N,H),(At||zt||Wt)&&(u.save(),At&&u.clip(At),zt&&u.clip(zt)),Wt?(pt&xn)==xn?(u.clip(Wt),Gt&&u.clip(Gt),Te(H,lt),un(x,J,M)):pt&bd?(Te(H,lt),u.clip(Wt),un(x,J,M)):pt&io&&(u.save(),u.clip(Wt),Gt&&u.clip(Gt),Te(H,lt),u.restore(),un(x,J,M)):(Te(H,lt),un(x,J,M)),(At||zt||Wt)&&u.restore()}function un(x,M,P){P>0&&(M instanceof Map?M.forEach((N,H)=>{u.strokeStyle=zr=H,u.stroke(N)}):M!=null&&x&&u.stroke(M))}function Te(x,M){M instanceof Map?M.forEach((P,N)=>{u.fillStyle=Fs=N,u.fill(P)}):M!=null&&x&&u.fill(M)}function ps(x,M,P,N){let H=E[x],J;if(N<=0)J=[0,0];else{let lt=H._space=H.space(n,x,M,P,N),pt=H._incrs=H.incrs(n,x,M,P,N,lt);J=Qv(M,P,pt,N,lt)}return H._found=J}function dn(x,M,P,N,H,J,lt,pt,At,zt){let Gt=lt%2/2;y==1&&u.translate(Gt,Gt),It(pt,lt,At,zt,pt),u.beginPath();let Wt,fe,Ie,Re,we=H+(N==0||N==3?-J:J);P==0?(fe=H,Re=we):(Wt=H,Ie=we);for(let re=0;re<x.length;re++)M[re]!=null&&(P==0?Wt=Ie=x[re]:fe=Re=x[re],u.moveTo(Wt,fe),u.lineTo(Ie,Re));u.stroke(),y==1&&u.translate(-Gt,-Gt)}function Vr(x){let M=!0;return E.forEach((P,N)=>{if(!P.show)return;let H=b[P.scale];if(H.min==null){P._show&&(M=!1,P._show=!1,ye(!1));return}else P._show||(M=!1,P._show=!0,ye(!1));let J=P.side,lt=J%2,{min:pt,max:At}=H,[zt,Gt]=ps(N,pt,At,lt==0?U:St);if(Gt==0)return;let Wt=H.distr==2,fe=P._splits=P.splits(n,N,pt,At,zt,Gt,Wt),Ie=H.distr==2?fe.map(jt=>ti[jt]):fe,Re=H.distr==2?ti[fe[1]]-ti[fe[0]]:zt,we=P._values=P.values(n,P.filter(n,Ie,N,Gt,Re),N,Gt,Re);P._rotate=J==2?P.rotate(n,we,N,Gt):0;let re=P._size;P._size=wi(P.size(n,we,N,x)),re!=null&&P._size!=re&&(M=!1)}),M}function Yi(x){let M=!0;return ea.forEach((P,N)=>{let H=P(n,N,$i,x);H!=Ci[N]&&(M=!1),Ci[N]=H}),M}function ms(){for(let x=0;x<E.length;x++){let M=E[x];if(!M.show||!M._show)continue;let P=M.side,N=P%2,H,J,lt=M.stroke(n,x),pt=P==0||P==3?-1:1,[At,zt]=M._found;if(M.label!=null){let Wn=M.labelGap*pt,ii=vn((M._lpos+Wn)*Le);kt(M.labelFont[0],lt,"center",P==2?"top":um),u.save(),N==1?(H=J=0,u.translate(ii,vn(S+dt/2)),u.rotate((P==3?-Kl:Kl)/2)):(H=vn(R+$/2),J=ii);let hr=tg(M.label)?M.label(n,x,At,zt):M.label;u.fillText(hr,H,J),u.restore()}if(zt==0)continue;let Gt=b[M.scale],Wt=N==0?$:dt,fe=N==0?R:S,Ie=M._splits,Re=Gt.distr==2?Ie.map(Wn=>ti[Wn]):Ie,we=Gt.distr==2?ti[Ie[1]]-ti[Ie[0]]:At,re=M.ticks,jt=M.border,Ye=re.show?re.size:0,on=vn(Ye*Le),Rn=vn((M.alignTo==2?M._size-Ye-M.gap:M.gap)*Le),ze=M._rotate*-Kl/180,an=m(M._pos*Le),ei=(on+Rn)*pt,Hn=an+ei;J=N==0?Hn:0,H=N==1?Hn:0;let vi=M.font[0],Ri=M.align==1?Jr:M.align==2?ad:ze>0?Jr:ze<0?ad:N==0?"center":P==3?ad:Jr,Ji=ze||N==1?"middle":P==2?"top":um;kt(vi,lt,Ri,Ji);let ni=M.font[1]*M.lineGap,bi=Ie.map(Wn=>m(a(Wn,Gt,Wt,fe))),Pi=M._values;for(let Wn=0;Wn<Pi.length;Wn++){let ii=Pi[Wn];if(ii!=null){N==0?H=bi[Wn]:J=bi[Wn],ii=""+ii;let hr=ii.indexOf(`
`)==-1?[ii]:ii.split(/\n/gm);for(let Xn=0;Xn<hr.length;Xn++){let em=hr[Xn];ze?(u.save(),u.translate(H,J+Xn*ni),u.rotate(ze),u.fillText(em,0,0),u.restore()):u.fillText(em,H,J+Xn*ni)}}}re.show&&dn(bi,re.filter(n,Re,x,zt,we),N,P,an,on,He(re.width*Le,3),re.stroke(n,x),re.dash,re.cap);let ji=M.grid;ji.show&&dn(bi,ji.filter(n,Re,x,zt,we),N,N==0?2:1,N==0?S:R,N==0?dt:$,He(ji.width*Le,3),ji.stroke(n,x),ji.dash,ji.cap),jt.show&&dn([an],[1],N==0?1:0,N==0?1:2,N==1?S:R,N==1?dt:$,He(jt.width*Le,3),jt.stroke(n,x),jt.dash,jt.cap)}Cn("drawAxes")}function ye(x){v.forEach((M,P)=>{P>0&&(M._paths=null,x&&(s==1?(M.min=null,M.max=null):M.facets.forEach(N=>{N.min=null,N.max=null})))})}let rn=!1,Vn=!1,Be=[];function fn(){Vn=!1;for(let x=0;x<Be.length;x++)Cn(...Be[x]);Be.length=0}function On(){rn||($x(Op),rn=!0)}function Ul(x,M=!1){rn=!0,Vn=M,x(n),Op(),M&&Be.length>0&&queueMicrotask(fn)}n.batch=Ul;function Op(){if(at&&(be(),at=!1),Et&&(Rt(),Et=!1),Mt){if(Ze(f,Jr,Xt),Ze(f,"top",ce),Ze(f,ua,U),Ze(f,da,St),Ze(p,Jr,Xt),Ze(p,"top",ce),Ze(p,ua,U),Ze(p,da,St),Ze(d,ua,ue),Ze(d,da,_e),h.width=vn(ue*Le),h.height=vn(_e*Le),E.forEach(({_el:x,_show:M,_size:P,_pos:N,side:H})=>{if(x!=null)if(M){let J=H===3||H===0?P:0,lt=H%2==1;Ze(x,lt?"left":"top",N-J),Ze(x,lt?"width":"height",P),Ze(x,lt?"top":"left",lt?ce:Xt),Ze(x,lt?"height":"width",lt?St:U),gd(x,fr)}else si(x,fr)}),zr=Fs=Gr=F=j=Y=Z=Pt=w=null,Ut=1,oa(!0),Xt!=Tt||ce!=Ne||U!=Yt||St!=Qt){ye(!1);let x=U/Yt,M=St/Qt;if(_t&&!nt&&ht.left>=0){ht.left*=x,ht.top*=M,Hr&&Qi(Hr,vn(ht.left),0,U,St),Wr&&Qi(Wr,0,vn(ht.top),U,St);for(let P=0;P<me.length;P++){let N=me[P];N!=null&&(Xe[P]*=x,Gn[P]*=M,Qi(N,wi(Xe[P]),wi(Gn[P]),U,St))}}if(qe.show&&!st&&qe.left>=0&&qe.width>0){qe.left*=x,qe.width*=x,qe.top*=M,qe.height*=M;for(let P in Ju)Ze(qr,P,qe[P])}Tt=Xt,Ne=ce,Yt=U,Qt=St}Cn("setSize"),Mt=!1}ue>0&&_e>0&&(u.clearRect(0,0,h.width,h.height),Cn("drawClear"),T.forEach(x=>x()),Cn("draw")),qe.show&&st&&(kl(qe),st=!1),_t&&nt&&(cr(null,!0,!1),nt=!1),ft.show&&ft.live&&mt&&(Zu(),mt=!1),l||(l=!0,n.status=1,Cn("ready")),Os=!1,rn=!1}n.redraw=(x,M)=>{Et=M||!1,x!==!1?zs(A,I.min,I.max):On()};function $u(x,M){let P=b[x];if(P.from==null){if(sn==0){let N=P.range(n,M.min,M.max,x);M.min=N[0],M.max=N[1]}if(M.min>M.max){let N=M.min;M.min=M.max,M.max=N}if(sn>1&&M.min!=null&&M.max!=null&&M.max-M.min<1e-16)return;x==A&&P.distr==2&&sn>0&&(M.min=Di(M.min,t[0]),M.max=Di(M.max,t[0]),M.min==M.max&&M.max++),G[x]=M,at=!0,On()}}n.setScale=$u;let qu,Yu,Hr,Wr,Fp,Bp,Xr,$r,zp,Gp,$e,je,Bs=!1,Nn=ht.drag,En=Nn.x,An=Nn.y;_t&&(ht.x&&(qu=Mi(gx,p)),ht.y&&(Yu=Mi(_x,p)),I.ori==0?(Hr=qu,Wr=Yu):(Hr=Yu,Wr=qu),$e=ht.left,je=ht.top);let qe=n.select=mn({show:!0,over:!0,left:0,width:0,top:0,height:0},i.select),qr=qe.show?Mi(mx,qe.over?p:f):null;function kl(x,M){if(qe.show){for(let P in x)qe[P]=x[P],P in Ju&&Ze(qr,P,x[P]);M!==!1&&Cn("setSelect")}}n.setSelect=kl;function Ly(x){if(v[x].show)tt&&gd(ie[x],fr);else if(tt&&si(ie[x],fr),_t){let P=Nt?me[0]:me[x];P!=null&&Qi(P,-10,-10,U,St)}}function zs(x,M,P){$u(x,{min:M,max:P})}function Zi(x,M,P,N){M.focus!=null&&Oy(x),M.show!=null&&v.forEach((H,J)=>{J>0&&(x==J||x==null)&&(H.show=M.show,Ly(J),s==2?(zs(H.facets[0].scale,null,null),zs(H.facets[1].scale,null,null)):zs(H.scale,null,null),On())}),P!==!1&&Cn("setSeries",x,M),N&&aa("setSeries",n,x,M)}n.setSeries=Zi;function Dy(x,M){mn(C[x],M)}function Ny(x,M){x.fill=Ee(x.fill||null),x.dir=Pe(x.dir,-1),M=M??C.length,C.splice(M,0,x)}function Uy(x){x==null?C.length=0:C.splice(x,1)}n.addBand=Ny,n.setBand=Dy,n.delBand=Uy;function ky(x,M){v[x].alpha=M,_t&&me[x]!=null&&(me[x].style.opacity=M),tt&&ie[x]&&(ie[x].style.opacity=M)}let gs,Gs,lr,Yr={focus:!0};function Oy(x){if(x!=lr){let M=x==null,P=$t.alpha!=1;v.forEach((N,H)=>{if(s==1||H>0){let J=M||H==0||H==x;N._focus=M?null:J,P&&ky(H,J?1:$t.alpha)}}),lr=x,P&&On()}}tt&&ae&&Bt(mm,Lt,x=>{ht._lock||(oe(x),lr!=null&&Zi(null,Yr,!0,pn.setSeries))});function Ki(x,M,P){let N=b[M];P&&(x=x/Le-(N.ori==1?ce:Xt));let H=U;N.ori==1&&(H=St,x=H-x),N.dir==-1&&(x=H-x);let J=N._min,lt=N._max,pt=x/H,At=J+(lt-J)*pt,zt=N.distr;return zt==3?to(10,At):zt==4?Nx(At,N.asinh):zt==100?N.bwd(At):At}function Fy(x,M){let P=Ki(x,A,M);return Di(P,t[0],ln,cn)}n.valToIdx=x=>Di(x,t[0]),n.posToIdx=Fy,n.posToVal=Ki,n.valToPos=(x,M,P)=>b[M].ori==0?r(x,b[M],P?$:U,P?R:0):o(x,b[M],P?dt:St,P?S:0),n.setCursor=(x,M,P)=>{$e=x.left,je=x.top,cr(null,M,P)};function Vp(x,M){Ze(qr,Jr,qe.left=x),Ze(qr,ua,qe.width=M)}function Hp(x,M){Ze(qr,"top",qe.top=x),Ze(qr,da,qe.height=M)}let sa=I.ori==0?Vp:Hp,ra=I.ori==1?Vp:Hp;function By(){if(tt&&ft.live)for(let x=s==2?1:0;x<v.length;x++){if(x==0&&ne)continue;let M=ft.values[x],P=0;for(let N in M)Kt[x][P++].firstChild.nodeValue=M[N]}}function Zu(x,M){if(x!=null&&(x.idxs?x.idxs.forEach((P,N)=>{et[N]=P}):Fx(x.idx)||et.fill(x.idx),ft.idx=et[0]),tt&&ft.live){for(let P=0;P<v.length;P++)(P>0||s==1&&!ne)&&zy(P,et[P]);By()}mt=!1,M!==!1&&Cn("setLegend")}n.setLegend=Zu;function zy(x,M){let P=v[x],N=x==0&&V==2?ti:t[x],H;ne?H=P.values(n,x,M)??ot:(H=P.value(n,M==null?null:N[M],x,M),H=H==null?ot:{_:H}),ft.values[x]=H}function cr(x,M,P){zp=$e,Gp=je,[$e,je]=ht.move(n,$e,je),ht.left=$e,ht.top=je,_t&&(Hr&&Qi(Hr,vn($e),0,U,St),Wr&&Qi(Wr,0,vn(je),U,St));let N,H=ln>cn;gs=Ve,Gs=null;let J=I.ori==0?U:St,lt=I.ori==1?U:St;if($e<0||sn==0||H){N=ht.idx=null;for(let pt=0;pt<v.length;pt++){let At=me[pt];At!=null&&Qi(At,-10,-10,U,St)}ae&&Zi(null,Yr,!0,x==null&&pn.setSeries),ft.live&&(et.fill(N),mt=!0)}else{let pt,At,zt;s==1&&(pt=I.ori==0?$e:je,At=Ki(pt,A),N=ht.idx=Di(At,t[0],ln,cn),zt=W(t[0][N],I,J,0));let Gt=-10,Wt=-10,fe=0,Ie=0,Re=!0,we="",re="";for(let jt=s==2?1:0;jt<v.length;jt++){let Ye=v[jt],on=et[jt],Rn=on==null?null:s==1?t[jt][on]:t[jt][1][on],ze=ht.dataIdx(n,jt,N,At),an=ze==null?null:s==1?t[jt][ze]:t[jt][1][ze];if(mt=mt||an!=Rn||ze!=on,et[jt]=ze,jt>0&&Ye.show){let ei=ze==null?-10:ze==N?zt:W(s==1?t[0][ze]:t[jt][0][ze],I,J,0),Hn=an==null?-10:D(an,s==1?b[Ye.scale]:b[Ye.facets[1].scale],lt,0);if(ae&&an!=null){let vi=I.ori==1?$e:je,Ri=bn($t.dist(n,jt,ze,Hn,vi));if(Ri<gs){let Ji=$t.bias;if(Ji!=0){let ni=Ki(vi,Ye.scale),bi=an>=0?1:-1,Pi=ni>=0?1:-1;Pi==bi&&(Pi==1?Ji==1?an>=ni:an<=ni:Ji==1?an<=ni:an>=ni)&&(gs=Ri,Gs=jt)}else gs=Ri,Gs=jt}}if(mt||Nt){let vi,Ri;I.ori==0?(vi=ei,Ri=Hn):(vi=Hn,Ri=ei);let Ji,ni,bi,Pi,ji,Wn,ii=!0,hr=ut.bbox;if(hr!=null){ii=!1;let Xn=hr(n,jt);bi=Xn.left,Pi=Xn.top,Ji=Xn.width,ni=Xn.height}else bi=vi,Pi=Ri,Ji=ni=ut.size(n,jt);if(Wn=ut.fill(n,jt),ji=ut.stroke(n,jt),Nt)jt==Gs&&gs<=$t.prox&&(Gt=bi,Wt=Pi,fe=Ji,Ie=ni,Re=ii,we=Wn,re=ji);else{let Xn=me[jt];Xn!=null&&(Xe[jt]=bi,Gn[jt]=Pi,Sm(Xn,Ji,ni,ii),vm(Xn,Wn,ji),Qi(Xn,wi(bi),wi(Pi),U,St))}}}}if(Nt){let jt=$t.prox,Ye=lr==null?gs<=jt:gs>jt||Gs!=lr;if(mt||Ye){let on=me[0];on!=null&&(Xe[0]=Gt,Gn[0]=Wt,Sm(on,fe,Ie,Re),vm(on,we,re),Qi(on,wi(Gt),wi(Wt),U,St))}}}if(qe.show&&Bs)if(x!=null){let[pt,At]=pn.scales,[zt,Gt]=pn.match,[Wt,fe]=x.cursor.sync.scales,Ie=x.cursor.drag;if(En=Ie._x,An=Ie._y,En||An){let{left:Re,top:we,width:re,height:jt}=x.select,Ye=x.scales[Wt].ori,on=x.posToVal,Rn,ze,an,ei,Hn,vi=pt!=null&&zt(pt,Wt),Ri=At!=null&&Gt(At,fe);vi&&En?(Ye==0?(Rn=Re,ze=re):(Rn=we,ze=jt),an=b[pt],ei=W(on(Rn,Wt),an,J,0),Hn=W(on(Rn+ze,Wt),an,J,0),sa(Ni(ei,Hn),bn(Hn-ei))):sa(0,J),Ri&&An?(Ye==1?(Rn=Re,ze=re):(Rn=we,ze=jt),an=b[At],ei=D(on(Rn,fe),an,lt,0),Hn=D(on(Rn+ze,fe),an,lt,0),ra(Ni(ei,Hn),bn(Hn-ei))):ra(0,lt)}else ju()}else{let pt=bn(zp-Fp),At=bn(Gp-Bp);if(I.ori==1){let fe=pt;pt=At,At=fe}En=Nn.x&&pt>=Nn.dist,An=Nn.y&&At>=Nn.dist;let zt=Nn.uni;zt!=null?En&&An&&(En=pt>=zt,An=At>=zt,!En&&!An&&(At>pt?An=!0:En=!0)):Nn.x&&Nn.y&&(En||An)&&(En=An=!0);let Gt,Wt;En&&(I.ori==0?(Gt=Xr,Wt=$e):(Gt=$r,Wt=je),sa(Ni(Gt,Wt),bn(Wt-Gt)),An||ra(0,lt)),An&&(I.ori==1?(Gt=Xr,Wt=$e):(Gt=$r,Wt=je),ra(Ni(Gt,Wt),bn(Wt-Gt)),En||sa(0,J)),!En&&!An&&(sa(0,0),ra(0,0))}if(Nn._x=En,Nn._y=An,x==null){if(P){if(tm!=null){let[pt,At]=pn.scales;pn.values[0]=pt!=null?Ki(I.ori==0?$e:je,pt):null,pn.values[1]=At!=null?Ki(I.ori==1?$e:je,At):null}aa(ld,n,$e,je,U,St,N)}if(ae){let pt=P&&pn.setSeries,At=$t.prox;lr==null?gs<=At&&Zi(Gs,Yr,!0,pt):gs>At?Zi(null,Yr,!0,pt):Gs!=lr&&Zi(Gs,Yr,!0,pt)}}mt&&(ft.idx=N,Zu()),M!==!1&&Cn("setCursor")}let Vs=null;Object.defineProperty(n,"rect",{get(){return Vs==null&&oa(!1),Vs}});function oa(x=!1){x?Vs=null:(Vs=p.getBoundingClientRect(),Cn("syncRect",Vs))}function Wp(x,M,P,N,H,J,lt){ht._lock||Bs&&x!=null&&x.movementX==0&&x.movementY==0||(Ku(x,M,P,N,H,J,lt,!1,x!=null),x!=null?cr(null,!0,!0):cr(M,!0,!1))}function Ku(x,M,P,N,H,J,lt,pt,At){if(Vs==null&&oa(!1),oe(x),x!=null)P=x.clientX-Vs.left,N=x.clientY-Vs.top;else{if(P<0||N<0){$e=-10,je=-10;return}let[zt,Gt]=pn.scales,Wt=M.cursor.sync,[fe,Ie]=Wt.values,[Re,we]=Wt.scales,[re,jt]=pn.match,Ye=M.axes[0].side%2==1,on=I.ori==0?U:St,Rn=I.ori==1?U:St,ze=Ye?J:H,an=Ye?H:J,ei=Ye?N:P,Hn=Ye?P:N;if(Re!=null?P=re(zt,Re)?a(fe,b[zt],on,0):-10:P=on*(ei/ze),we!=null?N=jt(Gt,we)?a(Ie,b[Gt],Rn,0):-10:N=Rn*(Hn/an),I.ori==1){let vi=P;P=N,N=vi}}At&&(M==null||M.cursor.event.type==ld)&&((P<=1||P>=U-1)&&(P=ur(P,U)),(N<=1||N>=St-1)&&(N=ur(N,St))),pt?(Fp=P,Bp=N,[Xr,$r]=ht.move(n,P,N)):($e=P,je=N)}let Ju={width:0,height:0,left:0,top:0};function ju(){kl(Ju,!1)}let Xp,$p,qp,Yp;function Zp(x,M,P,N,H,J,lt){Bs=!0,En=An=Nn._x=Nn._y=!1,Ku(x,M,P,N,H,J,lt,!0,!1),x!=null&&(Bt(cd,pd,Kp,!1),aa(fm,n,Xr,$r,U,St,null));let{left:pt,top:At,width:zt,height:Gt}=qe;Xp=pt,$p=At,qp=zt,Yp=Gt}function Kp(x,M,P,N,H,J,lt){Bs=Nn._x=Nn._y=!1,Ku(x,M,P,N,H,J,lt,!1,!0);let{left:pt,top:At,width:zt,height:Gt}=qe,Wt=zt>0||Gt>0,fe=Xp!=pt||$p!=At||qp!=zt||Yp!=Gt;if(Wt&&fe&&kl(qe),Nn.setScale&&Wt&&fe){let Ie=pt,Re=zt,we=At,re=Gt;if(I.ori==1&&(Ie=At,Re=Gt,we=pt,re=zt),En&&zs(A,Ki(Ie,A),Ki(Ie+Re,A)),An)for(let jt in b){let Ye=b[jt];jt!=A&&Ye.from==null&&Ye.min!=Ve&&zs(jt,Ki(we+re,jt),Ki(we,jt))}ju()}else ht.lock&&(ht._lock=!ht._lock,cr(M,!0,x!=null));x!=null&&(pe(cd,pd),aa(cd,n,$e,je,U,St,null))}function Gy(x,M,P,N,H,J,lt){if(ht._lock)return;oe(x);let pt=Bs;if(Bs){let At=!0,zt=!0,Gt=10,Wt,fe;I.ori==0?(Wt=En,fe=An):(Wt=An,fe=En),Wt&&fe&&(At=$e<=Gt||$e>=U-Gt,zt=je<=Gt||je>=St-Gt),Wt&&At&&($e=$e<Xr?0:U),fe&&zt&&(je=je<$r?0:St),cr(null,!0,!0),Bs=!1}$e=-10,je=-10,et.fill(null),cr(null,!0,!0),pt&&(Bs=pt)}function Jp(x,M,P,N,H,J,lt){ht._lock||(oe(x),ia(),ju(),x!=null&&aa(gm,n,$e,je,U,St,null))}function jp(){E.forEach(tb),k(n.width,n.height,!0)}pr(Jl,Qr,jp);let Zr={};Zr.mousedown=Zp,Zr.mousemove=Wp,Zr.mouseup=Kp,Zr.dblclick=Jp,Zr.setSeries=(x,M,P,N)=>{let H=pn.match[2];P=H(n,M,P),P!=-1&&Zi(P,N,!0,!1)},_t&&(Bt(fm,p,Zp),Bt(ld,p,Wp),Bt(pm,p,x=>{oe(x),oa(!1)}),Bt(mm,p,Gy),Bt(gm,p,Jp),Sd.add(n),n.syncRect=oa);let Ol=n.hooks=i.hooks||{};function Cn(x,M,P){Vn?Be.push([x,M,P]):x in Ol&&Ol[x].forEach(N=>{N.call(null,n,M,P)})}(i.plugins||[]).forEach(x=>{for(let M in x.hooks)Ol[M]=(Ol[M]||[]).concat(x.hooks[M])});let Qp=(x,M,P)=>P,pn=mn({key:null,setSeries:!1,filters:{pub:Am,sub:Am},scales:[A,v[1]?v[1].scale:null],match:[Cm,Cm,Qp],values:[null,null]},ht.sync);pn.match.length==2&&pn.match.push(Qp),ht.sync=pn;let tm=pn.key,Qu=wg(tm);function aa(x,M,P,N,H,J,lt){pn.filters.pub(x,M,P,N,H,J,lt)&&Qu.pub(x,M,P,N,H,J,lt)}Qu.sub(n);function Vy(x,M,P,N,H,J,lt){pn.filters.sub(x,M,P,N,H,J,lt)&&Zr[x](null,M,P,N,H,J,lt)}n.pub=Vy;function Hy(){Qu.unsub(n),Sd.delete(n),te.clear(),_d(Jl,Qr,jp),c.remove(),Lt?.remove(),Cn("destroy")}n.destroy=Hy;function td(){Cn("init",i,t),na(t||i.data,!1),G[A]?$u(A,G[A]):ia(),st=qe.show&&(qe.width>0||qe.height>0),nt=mt=!0,k(i.width,i.height)}return v.forEach(Br),E.forEach(ds),e?e instanceof HTMLElement?(e.appendChild(c),td()):e(n,td):td(),n}Pn.assign=mn;Pn.fmtNum=Rd;Pn.rangeNum=jl;Pn.rangeLog=ec;Pn.rangeAsinh=Ad;Pn.orient=gr;Pn.pxRatio=Le;Pn.join=Xx;Pn.fmtDate=Id,Pn.tzDate=nv;Pn.sync=wg;{Pn.addGap=Fv,Pn.clipGaps=sc;let i=Pn.paths={points:Pg};i.linear=Lg,i.stepped=Gv,i.bars=Vv,i.spline=Wv}var eb=1e10;function nb(i){return i>=1?0:Math.min(Math.ceil(-Math.log10(i)),6)}function Ke(i,t=1,e){if(!Number.isFinite(i))return"never";let n=nb(t);if(e!==void 0&&i<eb){let u=am(e,Math.max(i,0),n).slice(0,t>=60?5:void 0);return Vl(e,i)?`${Gl(e,i)} ${u}`:u}let s=10**n,r=Math.floor(Math.max(i,0)*s+1e-6)/s;if(r<60)return`${r.toFixed(n)} s`;let o=Math.floor(r/86400),a=Math.floor(r/3600)%24,l=Math.floor(r/60)%60,c=(r%60).toFixed(n).padStart(n===0?2:n+3,"0"),h=u=>String(u).padStart(2,"0");return o>0?`${o} d ${h(a)}:${h(l)}:${c}`:a>0?`${a}:${h(l)}:${c}`:`${l}:${c}`}function Ui(i){let t=[[86400,"d"],[3600,"h"],[60,"min"],[1,"s"],[.001,"ms"],[1e-6,"\xB5s"]],[e,n]=t.find(([s])=>i>=s)??[1,"s"];return`${ai(i/e)} ${n}`}function ai(i){let t=Math.abs(i),e=t===0||t>=100||Number.isInteger(i)?0:t>=10?1:t>=1?2:3,[n,s]=i.toFixed(e).split("."),r=n.replace(/\B(?=(\d{3})+$)/g,"\u2009");return s===void 0||/^0*$/.test(s)?r:`${r}.${s}`}var Fd=new Map;function ge(i){let t=Fd.get(i);return t===void 0&&(t=getComputedStyle(document.documentElement).getPropertyValue(i).trim(),Fd.set(i,t)),t}var ao=["--blue","--orange","--green","--pink","--sky","--red","--yellow"];function kg(i){let t=()=>{Fd.clear(),i()};matchMedia("(prefers-color-scheme: dark)").addEventListener("change",t),new MutationObserver(t).observe(document.documentElement,{attributeFilter:["data-theme"]});let e=sb();e!==null&&(document.documentElement.dataset.theme=e)}function ib(){let i=document.documentElement.dataset.theme;return i===void 0?matchMedia("(prefers-color-scheme: dark)").matches:i==="dark"}function Og(){let i=ib()?"light":"dark";document.documentElement.dataset.theme=i;try{localStorage.setItem("theme",i)}catch{}}function sb(){try{return localStorage.getItem("theme")}catch{return null}}var _r=60,_a=3600,ts=86400,Bd=[1,2,5,10,15,30,_r,2*_r,5*_r,10*_r,15*_r,30*_r,_a,2*_a,3*_a,6*_a,12*_a,ts,2*ts,7*ts,14*ts,28*ts];function xa(i,t){let e=i/Math.max(t,1);if(e>1)return Bd.find(s=>s>=e)??28*ts*Math.ceil(e/(28*ts));let n=10**Math.floor(Math.log10(e));return n*([1,2,5,10].find(s=>s*n>=e*(1-1e-9))??10)}function va(i,t,e,n){let s=n??[{from:i,offset:0}],r=[];for(let[o,a]of s.entries()){let l=a.offset%Math.max(e,1),c=s[o+1]?.from??1/0,h=Math.ceil((Math.max(i,a.from)+l)/e-1e-9);for(;h*e-l<=t&&h*e-l<c;h++)r.push(h*e-l)}return r}function ba(i,t,e){if(e!==void 0){let n=Ke(i,t,e).replace(/.* /,"");return n==="00:00"?Gl(e,i):n}return i<ts||t%_r!==0?Ke(i,t):i%ts===0?`${i/ts} d`:Ke(i,t).replace(/:00$/,"")}var ya=class{constructor(t,e,n,s){this.from=t;this.to=e;this.left=n;this.width=s}from;to;left;width;x(t){return this.left+(t-this.from)/(this.to-this.from)*this.width}time(t){return this.from+(t-this.left)/this.width*(this.to-this.from)}};function Fg(i,t,e,n){let s=xa(t.to-t.from,t.width/90);return i.font="11px system-ui, sans-serif",i.textBaseline="middle",i.fillStyle=ge("--faint"),va(t.from,t.to,s,n).map(r=>{let o=Math.round(t.x(r)),a=ba(r,s,n),l=i.measureText(a).width,c=t.left+t.width;return i.textAlign="left",i.fillText(a,Math.max(Math.min(o-l/2,c-l-2),t.left),e/2),o})}function X(i,t={},...e){let n=document.createElement(i);for(let[s,r]of Object.entries(t))typeof r=="function"?n.addEventListener(s,r):r!==!1&&r!==null&&n.setAttribute(s,r===!0?"":String(r));return n.append(...e),n}function gn(i,t,e={}){return X("button",{type:"button",click:t,...e},i)}function zd(i,t,e){let n=devicePixelRatio||1;(i.width!==Math.round(t*n)||i.height!==Math.round(e*n))&&(i.width=Math.round(t*n),i.height=Math.round(e*n),i.style.width=`${t}px`,i.style.height=`${e}px`);let s=i.getContext("2d");return s.setTransform(n,0,0,n,0,0),s.clearRect(0,0,t,e),s}var In=["A","B"],Bg=new WeakMap;function Xs(i,t){return i.header.agents[t]??`agent ${t+1}`}function zg(i,{kind:t,index:e}){return t==="agent"?Xs(i,e):i.header.tasks[e]??`task ${e}`}function lc(i,t){let e=Bg.get(i);return e===void 0&&(e=new Map,i.header.tasks.forEach((n,s)=>e.set(n,{kind:"task",index:s})),i.header.agents.forEach((n,s)=>e.set(n,{kind:"agent",index:s})),Bg.set(i,e)),e.get(t)??null}function lo(i,t,e){let n=e.kind==="agent"?i.header.agents:i.header.tasks,s=zg(t,e);if(n[e.index]===s||n.length===0&&e.index<i.agentCount)return e.index;let r=lc(i,s);return r?.kind===e.kind?r.index:-1}function es(i){let{selection:t}=i,e=t===null?void 0:i.runs[t.run];return t===null||e===void 0?null:{run:e,selection:t,name:zg(e,t)}}var rb=new Set(["seconds","bytes","percent","km","metres","m","joules","kj","wh","hours"]),ob={p50:"median",p95:"95 %",p99:"99 %",max:"max",min:"min",mean:"mean"};function vs(i){let t=i.split("."),e=t.length>1?ob[t.at(-1)]:void 0;e!==void 0&&t.pop(),t.length>1&&rb.has(t.at(-1))&&t.pop();let n=t.join(" ").replace(/ per second$/,"");return e===void 0?n:`${n}, ${e}`}function bs(i,t){if(i==null||!Number.isFinite(i))return"\u2013";switch(t){case"s":return i<0?`-${Ui(-i)}`:Ui(i);case"1":return`${ai(100*i)} %`;case"B":return Vg(i,["B","kB","MB","GB","TB"]);case null:case"":return ai(i);default:return`${ai(i)} ${t}`}}function Gg(i,t,e){return t==="s"&&i>=60&&e%60!==0?Ke(i,e):t==="s"||t==="1"||t==="B"?bs(i,t):Math.abs(i)>=1e4?Vg(i,["","k","M","G","T"]).replace(" ",""):String(Number(i.toPrecision(6)))}function Vg(i,t){let e=0,n=i;for(;Math.abs(n)>=1e3&&e<t.length-1;)n/=1e3,e++;return`${ai(n)} ${t[e]}`}var ab=12,lb=4,cb=[/rmse.*mean|accuracy$|\.error|disagreement|order\.phi\.corr$/,/loss$/,/^tasks\.success\.rate$/,/tardiness\.total/,/first\.token.*p95/,/^objective|^best\.known\.gap/,/^energy/,/^cost\.(total|usd)|^worth|profit/,/deadline\.misses/,/distance/,/makespan/,/utilisation/,/rounds|exchanges/],Hg=/^(failures|kernel|negotiation|network|tasks)\./,hb=[...[-6,-5,-4,-3,-2,-1].flatMap(i=>[1,2,5].map(t=>t*10**i)),...Bd],cc=class{constructor(t){this.session=t;this.element=X("section",{class:"curves","aria-label":"Curves"},X("div",{class:"metric-choice"},this.search,this.legend,this.list),this.empty,this.area),this.search.addEventListener("input",()=>this.filter())}session;element;search=X("input",{type:"search",placeholder:"Find a metric","aria-label":"Find a metric"});legend=X("p",{class:"strokes"},X("span",{class:"solid"},In[0]),X("span",{class:"dashed"},In[1]));list=X("ul",{class:"metric-list","aria-label":"Metrics"});area=X("div",{class:"charts"});empty=X("p",{class:"empty",hidden:!0},"This run has no metrics over time yet.");chosen=[];isOwnChoice=!1;charts=[];options=[];listedFor="";arrangedFor="";shownAt="";pointed=null;update(t){t.has("runs")&&this.listMetrics(),t.has("runs")||t.has("layout")?this.arrange():(t.has("span")||t.has("difference"))&&this.charts.forEach(({name:e,plot:n})=>n.setData(this.dataOf(e))),this.showValues(t.has("runs"))}listMetrics(){let t=this.session.runs.flatMap(({header:s})=>s.metrics),e=new Map(t.map(s=>[s.name,s]));this.empty.hidden=e.size>0,this.legend.hidden=this.session.runs.length<2,this.chosen=this.isOwnChoice?this.chosen.filter(s=>e.has(s)):this.session.runs.length>0?db(this.session.runs[0]):[];let n=[...e.keys()].join();n!==this.listedFor&&(this.listedFor=n,this.options=[...e.values()].map(({name:s,unit:r})=>{let o=X("input",{type:"checkbox",change:()=>this.toggle(s)}),a=X("span",{class:"value"}),l=X("span",{class:"name"},vs(s));return{name:s,unit:r,box:o,value:a,item:X("li",{title:s},X("label",{},o,l,a))}}),this.options.sort((s,r)=>s.name.localeCompare(r.name)),this.list.replaceChildren(...this.options.map(({item:s})=>s)),this.filter())}filter(){let t=this.search.value.toLowerCase().split(/\s+/);for(let{name:e,item:n}of this.options){let s=`${e} ${vs(e)}`.toLowerCase();n.hidden=!t.every(r=>s.includes(r))}}toggle(t){this.isOwnChoice=!0,this.chosen=this.chosen.includes(t)?this.chosen.filter(e=>e!==t):[...this.chosen,t].slice(-ab),this.arrange(),this.showValues(!0)}arrange(){let{chosen:t}=this;for(let{box:l,name:c}of this.options)l.checked=t.includes(c);let{clientWidth:e,clientHeight:n}=this.area,s=[...t,this.session.runs.length,e,n,ge("--ink")].join();if(s===this.arrangedFor){this.charts.forEach(({name:l,plot:c})=>c.setData(this.dataOf(l)));return}if(this.arrangedFor=s,this.charts.forEach(({plot:l,element:c})=>{l.destroy(),c.remove()}),this.charts=[],e===0||n===0)return;let r=Math.max(Math.min(t.length,Math.floor(e/235)),1),o=Math.ceil(t.length/r),a={width:Math.floor(e/r)-1,height:Math.max(Math.floor(n/o),120)};this.area.style.setProperty("--columns",String(r)),this.charts=t.map((l,c)=>this.makeChart(l,c,a)),this.moveLines()}makeChart(t,e,n){let s=this.options.find(d=>d.name===t)?.unit??"",r=X("span",{class:"value"}),o=vs(t),a=gn("\xD7",()=>this.toggle(t),{class:"link quiet","aria-label":`Remove ${o}`}),l=X("figure",{"aria-label":o},X("figcaption",{title:t},X("span",{class:"name"},o),r,a));this.area.append(l);let c=ge(ao[e%ao.length]),h=new Pn(this.optionsOf(s,c,{...n,height:n.height-26}),this.dataOf(t),l),u=X("div",{class:"now"});return h.over.append(u),h.over.addEventListener("click",d=>this.session.seek(h.posToVal(d.offsetX,"x"))),h.over.addEventListener("dblclick",()=>this.session.zoom(0,1/0)),h.over.addEventListener("wheel",d=>this.wheel(d,h),{passive:!1}),h.over.addEventListener("mousemove",d=>this.point(h.posToVal(d.offsetX,"x"))),h.over.addEventListener("mouseleave",()=>this.point(null)),{name:t,element:l,value:r,line:u,plot:h}}optionsOf(t,e,n){let s={stroke:ge("--faint"),font:"11px system-ui, sans-serif",grid:{stroke:ge("--line"),width:1},ticks:{show:!1}},r={show:!1},o=(a,l)=>xa(l-a,(n.width-66)/(l<3600?45:64));return{...n,padding:[6,16,0,0],legend:{show:!1},cursor:{y:!1,sync:{key:"curves"},drag:{x:!0,setScale:!1},points:{size:5}},scales:{x:{time:!1,range:()=>this.session.view},y:{range:(a,l,c)=>ub(l,c)}},axes:[{...s,size:23,gap:5,splits:(a,l,c,h)=>va(c,h,o(c,h),this.session.clock),values:({scales:{x:a}},l)=>l.map(c=>ba(c,o(a.min,a.max),this.session.clock))},{...s,size:54,gap:4,space:26,...t==="s"?{incrs:hb}:{},values:(a,l,c,h,u)=>l.map(d=>Gg(d,t,u))}],series:[{},{stroke:e,width:1.5,points:r},...this.session.runs.length>1?[{stroke:e,width:1.5,dash:[5,4],points:r}]:[]],hooks:{setSelect:[a=>{if(a.select.width>3){let{left:l,width:c}=a.select,[h,u]=[a.posToVal(l,"x"),a.posToVal(l+c,"x")];a.setSelect({left:0,top:0,width:0,height:0},!1),this.session.zoom(h,u)}}]}}}dataOf(t){let e=this.session.runs.map(n=>{let s=Gd(n,t);return[Array.from(n.column("curve.time"),r=>n.seconds(r)),s===null?[]:Array.from(s,r=>Number.isFinite(r)?r:null)]});return e.length===1?e[0]:Pn.join(e)}wheel(t,e){t.preventDefault();let[n,s]=this.session.view,r=e.posToVal(t.offsetX,"x"),o=Math.exp(Math.min(Math.max(t.deltaY,-100),100)*.003);this.session.zoom(r-(r-n)*o,r+(s-r)*o)}point(t){this.pointed=t,this.showValues(!1)}showValues(t){this.moveLines();let{runs:e}=this.session,n=this.pointed??this.session.time,s=e.map(a=>{let l=a.column("curve.time");return Qe(l,0,l.length,n/a.header.tick+1)}),r=s.join();if(r===this.shownAt&&!t)return;this.shownAt=r;let o=(a,l)=>e.map((c,h)=>bs(Gd(c,a)?.[s[h]],l)).join(" | ");for(let a of this.options)a.value.textContent=o(a.name,a.unit);for(let a of this.charts)a.value.textContent=o(a.name,this.options.find(({name:l})=>l===a.name)?.unit??"")}moveLines(){for(let{plot:t,line:e}of this.charts){let n=t.valToPos(this.session.time,"x");e.hidden=!(n>=0&&n<=t.over.clientWidth+1),e.style.transform=`translateX(${n}px)`}}};function Gd(i,t){let e=i.header.metrics.find(n=>n.name===t);return e===void 0?null:i.column(e.column)}function ub(i,t){if(i===null||t===null||!Number.isFinite(i)||!Number.isFinite(t))return[0,1];let e=i>0&&i<.6*t?0:i,n=(t-e)*.06||Math.abs(t)*.1||1;return[e===0?0:e-n,t+n]}function db(i){let t=i.header.metrics.map(({name:r})=>r).filter(r=>{let o=Gd(i,r).filter(Number.isFinite);return o.some(a=>a!==o[0])}),e=cb.map(r=>t.find(o=>r.test(o))),n=[...new Set(e.filter(r=>r!==void 0))],s=t.filter(r=>!n.includes(r));return s.sort((r,o)=>Number(Hg.test(r))-Number(Hg.test(o))),[...n,...s].slice(0,lb)}var fb=/\d+(?:\.\d+)?s\b|[A-Za-z0-9_][\w./#:-]*/g,pb=/(?:\b(?:at|until|from|to|release|due|arrived|began|departed|since) |(?:At|Until|From|Release|Due)=)$/;function Vd(i,t){let e=t<60&&i.clock===void 0?.001:i.end>3600?1:.1;return Ke(t,e,i.clock).replace(/\.?0+(?= s$)/,"")}function hc(i,t){let{clock:e,end:n}=t,s=e===void 0?n>=86400?88:n>=3600?54:46:(Vl(e,n)?104:60)+(n>3600?0:12);i.style.setProperty("--times",`${s}px`)}function co(i,t){return gn(Vd(i,t),()=>{i.play(!1),i.seek(t)},{class:"link time",title:`Go to ${t} s`})}function $s(i,t,e){let n=i.runs[t],s=n===void 0?null:lc(n,e);return s===null?document.createTextNode(e):gn(e,()=>i.select({run:t,...s}),{class:`link ${s.kind}`})}function ho(i,t,e,n=""){let s=i.runs[t],r=[],o=0;for(let a of e.matchAll(fb)){let l=a[0],c=e.slice(0,a.index),h=s===void 0?null:gb(s,l),u=/^\d/.test(l)&&l.endsWith("s")&&h===null?mb(i,c,Number(l.slice(0,-1))):h===null||h===n?null:$s(i,t,h);u!==null&&(r.push(e.slice(o,a.index),u),o=a.index+(h===null?l.length:h.length))}return r.push(e.slice(o)),r}function mb(i,t,e){return Number.isNaN(e)?null:pb.test(t)?co(i,e):document.createTextNode(Ui(e))}function gb(i,t){for(let e=t;e.length>0;e=e.replace(/[./#:-]?[^./#:-]*$/,"")){if(lc(i,e)!==null)return e;if(!/[./#:]/.test(e))return null}return null}function uo(i,t,e){return X("div",{class:"choice",role:"group","aria-label":"Run"},...i.runs.length<2?[]:i.runs.map((n,s)=>gn(In[s],()=>e(s),{"aria-pressed":String(s===t),title:`Run ${n.header.run.id}`})))}var _b=1e-9,yb=5e3,Hd=class{constructor(t,e){this.session=t;this.failed=e;t.listen(n=>n.has("runs")&&this.load())}session;failed;key="";askedAt=0;load(){let{runs:t,backend:e}=this.session,n=t.map(({header:o})=>o.run.id).join(" "),s=`${n} ${t.map(({header:o})=>o.end+o.run.state).join(" ")}`,r=this.key.startsWith(`${n} `);s===this.key||r&&this.session.isLive&&performance.now()<this.askedAt+yb||(this.key=s,this.askedAt=performance.now(),r||this.session.setDifference(null),t.length>1&&e.difference(t[0].header.run.id,t[1].header.run.id).then(o=>s===this.key&&this.session.setDifference(o),o=>s===this.key&&this.failed(Si(o))))}},uc=class{constructor(t){this.session=t;new Hd(t,e=>{this.messages=e,t.changed("difference")})}session;element=X("section",{class:"difference","aria-label":"Difference"});messages=[];update(t){(t.has("difference")||t.has("runs"))&&this.show()}show(){let{runs:t,difference:e}=this.session;if(t.length<2){this.element.replaceChildren(X("p",{class:"empty"},"Two runs are compared here: fork this one under \u201CWhat if\u201D, or open another beside it from \u201CRuns\u201D."));return}if(e===null){this.element.replaceChildren(X("p",{class:"empty"},this.messages.length>0?this.messages.join(" "):"Comparing the two runs\u2026"));return}this.messages=[];let n=this.element.querySelector("details")?.open??!1;this.element.replaceChildren(X("div",{class:"parting"},...this.describeChanges(),...this.describeEvent(e)),this.listMetrics(e.metrics,n))}describeChanges(){let[t,e]=this.session.runs,n=[t,e].find(({header:a})=>a.run.fork!==null)?.header.run;if(n?.fork==null)return[];let{at:s,changes:r,parent:o}=n.fork;return[X("h3",{},`${n.id} is a fork of ${o}`),X("p",{},"changed at ",co(this.session,s),r.length===0?": nothing":""),X("ul",{class:"changes"},...r.map(({path:a,before:l,after:c})=>X("li",{},X("code",{},a)," ",...l===null?[]:[X("del",{},l)," \u2192 "],X("ins",{},c??"removed"))))]}describeEvent({event:t}){if(t===null)return[X("h3",{},"No event differs"),X("p",{},this.session.isLive?"The two runs are alike so far.":"The two runs are alike from start to end.")];let e=(n,s)=>[X("dt",{},In[n]),X("dd",{},...s===null?["nothing at this instant"]:ho(this.session,n,s))];return[X("h3",{},"First difference"),X("p",{},"at ",co(this.session,t.at),", ",$s(this.session,0,t.agent)),X("dl",{},...e(0,t.first),...e(1,t.second))]}listMetrics(t,e){let n=t.filter(l=>Sa(l)!==0),s=t.filter(l=>Sa(l)===0),r=({first:l,second:c})=>l!==null&&c!==null;n.sort((l,c)=>Number(r(c))-Number(r(l))||Math.abs(Sa(c))-Math.abs(Sa(l))||l.name.localeCompare(c.name));let o=X("thead",{},X("tr",{},X("th",{scope:"col"},"metric"),...this.session.runs.map(({header:l},c)=>X("th",{scope:"col",title:`Run ${l.run.id}`},In[c])),X("th",{scope:"col"},"change"),X("th",{scope:"col"},""))),a=X("details",{open:e},X("summary",{},`${s.length} equal metrics`),X("ul",{class:"equal"},...s.map(({name:l,unit:c,first:h})=>X("li",{title:l},`${vs(l)} `,X("span",{},bs(h,c))))));return X("div",{class:"metrics"},...n.length===0?[X("p",{},"All metrics are equal.")]:[X("table",{},o,X("tbody",{},...n.map(xb)))],...s.length===0?[]:[a])}};function Sa({first:i,second:t}){if(i===null||t===null)return i===t?0:1/0;let e=t-i;return Math.abs(e)<=_b*Math.max(Math.abs(i),Math.abs(t))?0:i===0?Math.sign(e)*(1/0):e/Math.abs(i)}function xb(i){let{name:t,unit:e,first:n,second:s,better:r}=i,o=Sa(i),a=o>0,l=r==null||n===null||s===null?"":r==="higher"===a?"better":"worse",c=Number.isFinite(o)?`${a?"+":"\u2212"}${ai(Math.abs(100*o))} %`:n===null?"new":s===null?"gone":"from 0";return X("tr",{class:l},X("th",{scope:"row",title:t},vs(t)),X("td",{},bs(n,e)),X("td",{},bs(s,e)),X("td",{},c),X("td",{class:"verdict"},l))}var fo=800,po=class{constructor(t){this.session=t}session;element=X("div",{class:"timeline"});entries=[];times=[];label="";from=0;lines=[];current;show(t,e){let n=t===this.label,s=this.element.scrollTop;this.entries=e,this.times=e.map(({at:r})=>r),this.label=t,this.make(this.indexNow()-fo/2),n&&(this.element.scrollTop=s),this.follow(!n)}say(t){this.entries=[],this.times=[],this.lines=[],this.label="",this.element.replaceChildren(X("p",{class:"empty"},t))}follow(t=!1){let e=this.indexNow();e>=0&&(e<this.from||e>=this.from+this.lines.length)&&this.make(e-fo/2);let n=this.lines[e-this.from];if(n===this.current&&!t)return;this.current?.removeAttribute("aria-current"),n?.setAttribute("aria-current","time"),this.current=n;let s=this.element.matches(":hover")||this.element.contains(document.activeElement);if(n!==void 0&&(t||!s)){let{clientHeight:r,scrollTop:o}=this.element,a=n.offsetTop-o;(t||a<0||a>r-60)&&(this.element.scrollTop=n.offsetTop-r/2)}}indexNow(){return Qe(this.times,0,this.times.length,this.session.time+1e-6)}make(t){this.from=Math.max(Math.min(t,this.entries.length-fo),0);let e=Math.min(this.from+fo,this.entries.length);this.lines=this.entries.slice(this.from,e).map(({at:s,kind:r,describe:o})=>X("li",{class:`entry ${r}`},co(this.session,s),X("span",{},...o())));let n=(s,r,o)=>s<=0?[]:[gn(`${s} ${r} entries`,()=>this.make(o),{class:"link more"})];this.element.replaceChildren(...n(this.from,"earlier",this.from-fo/2),X("ol",{class:"entries","aria-label":this.label},...this.lines),...n(this.entries.length-e,"later",this.from+fo/2))}};var dc=40,vb=250,fc=class{constructor(t){this.session=t;this.timeline=new po(t),this.element=X("section",{class:"events","aria-label":"Events"},X("div",{class:"bar-of-tools"},X("span",{},X("kbd",{},",")," ",X("kbd",{},".")," step from event to event"),this.choice),this.timeline.element)}session;element;choice=X("div",{});timeline;run=0;covered=null;shownFor="";isAsking=!1;timer=0;update(t){if(t.has("runs")){hc(this.element,this.session),this.run=Math.min(this.run,Math.max(this.session.runs.length-1,0)),this.choice.replaceChildren(uo(this.session,this.run,s=>{this.run=s,this.update(new Set(["runs"]))}));let e=this.session.runs[this.run]?.header,n=`${e?.run.id} ${e?.run.state}`;n!==this.shownFor&&(this.shownFor=n,this.covered=null)}(t.has("time")||t.has("runs"))&&this.follow()}follow(){let{time:t}=this.session;if(this.covered===null||t<this.covered[0]||t>=this.covered[1]){this.ask();return}this.timeline.follow()}ask(){if(this.isAsking||this.timer!==0||this.session.runs[this.run]===void 0)return;this.isAsking=!0;let{time:t}=this.session,{id:e}=this.session.runs[this.run].header.run;Promise.all([this.session.backend.events(e,t+1e-6,-dc),this.session.backend.events(e,t,dc)]).then(([n,s])=>{this.show([...n.filter(({at:r})=>r<=t),...s],n.length<dc,s.length<dc)},n=>{this.covered=[0,1/0],this.timeline.say(Si(n).join(" "))}).finally(()=>{this.isAsking=!1,this.timer=window.setTimeout(()=>{this.timer=0,this.follow()},vb)})}show(t,e,n){let s=this.session.runs[this.run].header,r=s.run.state==="running"?s.end+1e-6:1/0;if(this.covered=[e?0:t[0].at,n?r:t.at(-1).at],t.length===0){this.timeline.say("The run has no events here.");return}this.timeline.show("Events around the cursor",t.map(({at:o,agent:a,text:l})=>({at:o,kind:"event",describe:()=>[$s(this.session,this.run,a)," ",X("strong",{},l.split(" ",1)[0]),...ho(this.session,this.run,l.replace(/^\S+/,""),a)]}))),this.timeline.follow(!0)}};var bb=2e4,Wd={number:"scenario",name:"name",load:"load",failure:"first failure",parting:"first difference"};function Wg(i){let[t,e]=i,n=(o,a)=>{let{first:l}=Un(o);return o.agentCount<=bb||l[a+1]>l[a]},s=[],r=new Set;for(let o=0;o<t.agentCount;o++){let a=e===void 0?-1:lo(e,t,{kind:"agent",index:o});(n(t,o)||a>=0&&n(e,a))&&(r.add(a),s.push({name:Xs(t,o),agents:e===void 0?[o]:[o,a],parting:1/0}))}for(let o=0;o<(e?.agentCount??0);o++)!r.has(o)&&n(e,o)&&s.push({name:Xs(e,o),agents:[-1,o],parting:1/0});return Xd(s,i),s}function Xd(i,[t,e]){if(t!==void 0&&e!==void 0)for(let n of i){let[s,r]=n.agents;n.parting=s<0||r<0?1/0:rm(t,s,e,r)}}function Xg(i,t,e){let n=e.map(Un),s=({agents:o},a)=>Math.min(...o.map((l,c)=>l<0?1/0:a(n[c],l))),r={load:o=>s(o,({load:a},l)=>-a[l]),failure:o=>s(o,({failure:a},l)=>a[l]),parting:({parting:o})=>o};if(t==="name"){let o=new Intl.Collator("en",{numeric:!0});i.sort((a,l)=>o.compare(a.name,l.name))}else if(t!=="number"){let o=new Map(i.map(a=>[a,r[t](a)]));i.sort((a,l)=>o.get(a)===o.get(l)?0:o.get(a)-o.get(l))}}var Sb=6,$g=4,Mb=14;function qg(i,t,e){let n=t<0?1:i.lanes[t],s=n>Sb,r=s?e?26:36:n>1?e?11:12:e?12:18,o=(i.hasStrips?$g:0)+(e?1:0);return{count:n,height:r,isCrowded:s,total:(s?r:n*r)+o}}var pc=class{constructor(t,e,n){this.context=t;this.scale=e;this.selected=n}context;scale;selected;hatching={};draw(t,e,n,s,r){let o=Un(t),a=this.selected[e],[l,c]=zl(o,n,t.ticks(this.scale.from),t.ticks(this.scale.to));r.isCrowded&&this.drawCrowd(t,o,l,c,s,r);let h=new Float64Array(r.count);for(let d=l;d<c;d++){let f=o.lane[d],[p,y]=this.place(t,o,d);if(y<this.scale.left)continue;let m=a===null?null:o.task[d]===a;f===ca?this.drawDown(p,y,s,r.total,"--bad"):f===Bl?(this.context.fillStyle=ge("--faint"),this.context.fillRect(p,s+r.total-$g+1,Math.max(y-p,.75),2)):r.isCrowded&&m?this.drawBar(t,o,d,p,y,s+r.height-9,8,!0):!r.isCrowded&&(y>h[f]||m)&&(h[f]=Math.ceil(y),this.drawBar(t,o,d,p,y,s+f*r.height,r.height-1,m))}let u=this.scale.x(t.seconds(o.gone[n]));u<this.end&&this.drawDown(Math.max(u,this.scale.left),this.end,s,r.total,"--faint")}get end(){return this.scale.left+this.scale.width}place(t,e,n){let s=Math.max(this.scale.x(t.seconds(e.from[n])),this.scale.left-4);return[s,Math.max(Math.min(this.scale.x(t.seconds(e.to[n])),this.end+8),s)]}drawBar(t,e,n,s,r,o,a,l){let{context:c}=this,h=t.header.tasks[e.task[n]],u=t.header.barKinds[e.kind[n]],d=Math.max(r-s-(r-s>3?1:0),.75),f=u==="work"||a<8?0:Math.round(a*.28),[p,y]=[o+f,a-2*f];c.fillStyle=h===void 0?ge("--faint"):ge(Tb(h)),c.globalAlpha=l===!1?.14:l?1:f===0?.42:.3,c.fillRect(s,p,d,y),h!==void 0&&(c.globalAlpha=l===!1?.3:1,c.fillRect(s,p,Math.min(2,d),y)),c.globalAlpha=1,l&&(c.strokeStyle=ge("--ink"),c.lineWidth=1.5,c.strokeRect(s,p,Math.max(d,2),y));let m=Math.max(s,this.scale.left)+5,g=h===void 0||y<10?"":Eb(h,r-m-3);l!==!1&&r-m>=Mb&&g!==""&&(c.fillStyle=l?ge("--paper"):ge("--ink"),c.fillText(g,m,o+a/2+.5))}drawCrowd(t,e,n,s,r,o){let{context:a,scale:l}=this,c=new Float64Array(Math.ceil(l.width)+2);for(let f=n;f<s;f++)if(e.lane[f]<Bl){let[p,y]=this.place(t,e,f);c[Math.max(Math.floor(p-l.left),0)]+=1,c[Math.min(Math.max(Math.ceil(y-l.left),0),c.length-1)]-=1}let h=r+o.height-1,u=0;a.beginPath(),a.moveTo(l.left,h),c.forEach((f,p)=>{u+=f,a.lineTo(l.left+p,h-u/o.count*(o.height-2))}),a.lineTo(this.end,h),a.fillStyle=a.strokeStyle=ge("--accent"),a.globalAlpha=.35,a.fill(),a.globalAlpha=1,a.lineWidth=1,a.stroke();let d=`up to ${o.count} at once`;a.strokeStyle=ge("--panel"),a.lineWidth=3,a.strokeText(d,l.left+5,r+6),a.fillStyle=ge("--faint"),a.fillText(d,l.left+5,r+6)}drawDown(t,e,n,s,r){this.context.fillStyle=this.hatching[r]??=wb(this.context,ge(r)),this.context.fillRect(t,n,Math.max(e-t,2),s-1),this.context.fillStyle=ge(r),this.context.fillRect(t,n,2,s-1)}};function wb(i,t){let e=X("canvas",{width:6,height:6}),n=e.getContext("2d");n.strokeStyle=t,n.lineWidth=1.3,n.beginPath();for(let s of[-6,0,6])n.moveTo(s-1,7),n.lineTo(s+7,-1);return n.stroke(),i.createPattern(e,"repeat")}function Tb(i){let t=i.lastIndexOf("/"),e=t>0?t:i.length,n=2166136261;for(let s=0;s<e;s++)n=Math.imul(n^i.charCodeAt(s),16777619);return ao[((n^n>>>15)>>>0)%ao.length]}function Eb(i,t){let e=Math.floor(t/6.3);if(i.length<=e)return i;let n=/[-_./ ]([^-_./ ].*)$/.exec(i.slice(-e-1))?.[1];return n!==void 0&&n.length>1?n:e<4?"":`\u2026${i.slice(1-e)}`}var Yg=22,Ab=300,Cb="11px system-ui, sans-serif",mc=class{constructor(t){this.session=t;this.element=X("section",{class:"gantt","aria-label":"Gantt chart"},X("div",{class:"bar-of-tools"},X("span",{class:"key down"},"down"),X("label",{},"Sort by ",this.order)),X("div",{class:"gantt-chart"},this.axis,this.scroller,this.cursor,this.empty,this.tip)),this.order.addEventListener("change",()=>this.arrange(!0)),this.scroller.addEventListener("scroll",()=>this.queue()),this.listenToPointer(),this.names.addEventListener("keydown",e=>this.moveByKey(e))}session;element;axis=X("canvas",{class:"gantt-axis","aria-hidden":"true"});canvas=X("canvas",{class:"gantt-bars","aria-hidden":"true"});names=X("div",{class:"gantt-names",role:"group","aria-label":"Agents"});sheet=X("div",{class:"gantt-sheet"},this.canvas,this.names);scroller=X("div",{class:"gantt-scroll",tabindex:"-1"},this.sheet);cursor=X("div",{class:"now","aria-hidden":"true"});tip=X("div",{class:"tip",hidden:!0});empty=X("p",{class:"empty",hidden:!0});order=X("select",{"aria-label":"Sort agents by"});rows=[];tops=new Float64Array(1);arrangedFor="";named=null;gutter=100;scale=new ya(0,1,0,1);isQueued=!1;update(t){t.has("runs")&&this.arrange(!1),t.has("selection")&&this.reveal(),["runs","selection","layout","span","difference"].some(e=>t.has(e))&&this.draw(),this.moveCursor()}arrange(t){let{runs:e}=this.session,n=e.map(s=>`${s.header.run.id} ${s.agentCount} ${s.header.run.state}`).join();if(e.length===0||n===this.arrangedFor&&!t){Xd(this.rows,e),this.measureRows();return}n!==this.arrangedFor&&this.offerOrders(),this.arrangedFor=n,this.rows=Wg(e),Xg(this.rows,this.order.value,e),this.gutter=(e.length>1?38:26)+Math.min(Math.max(8,...this.rows.slice(0,2e3).map(({name:s})=>s.length)),24)*7,this.element.style.setProperty("--gutter",`${this.gutter}px`),this.measureRows(),this.draw()}offerOrders(){let{runs:t}=this.session,e=this.order.value,n=Object.keys(Wd).filter(s=>s!=="parting"||t.length>1);this.order.replaceChildren(...n.map(s=>X("option",{value:s},Wd[s]))),this.order.value=n.includes(e)?e:"number"}measureRows(){let{runs:t}=this.session,e=new Float64Array(this.rows.length+1);this.rows.forEach((s,r)=>{e[r+1]=e[r]+4+this.lanesIn(s).reduce((o,{total:a})=>o+a,0)}),this.tops=e,this.sheet.style.height=`${e[this.rows.length]}px`;let n=t.some(s=>Un(s).from.length>0);this.empty.hidden=n||t.length===0,this.empty.textContent=this.session.isLive?"No work has begun yet.":"No agent of this run works on tasks or fails: there is nothing to chart.",this.scroller.hidden=!n}lanesIn({agents:t}){return this.session.runs.map((e,n)=>qg(Un(e),t[n],t.length>1))}queue(){this.isQueued||(this.isQueued=!0,requestAnimationFrame(()=>{this.isQueued=!1,this.draw(),this.moveCursor()}))}draw(){let{clientWidth:t,clientHeight:e,scrollTop:n}=this.scroller;if(t===0||e===0)return;let[s,r]=this.session.view;this.scale=new ya(s,r,this.gutter,t-this.gutter-8);let o=zd(this.axis,t,Yg),a=Fg(o,this.scale,Yg,this.session.clock),l=zd(this.canvas,t,e);this.canvas.style.marginBottom=`${-e}px`;let c=Math.max(this.rowAt(n),0),h=Math.min(this.rowAt(n+e)+1,this.rows.length);this.drawGrid(l,a,c,h,e),l.font=Cb,l.textBaseline="middle",this.drawLetters(l,c,h),l.save(),l.beginPath(),l.rect(this.gutter,0,t-this.gutter,e),l.clip(),l.textAlign="left";let u=new pc(l,this.scale,this.selectedTasks());for(let d=c;d<h;d++)this.drawRow(l,u,this.rows[d],this.tops[d]-n);this.drawParting(l,e),l.restore(),this.showNames(c,h)}drawGrid(t,e,n,s,r){let{scrollTop:o,clientWidth:a}=this.scroller;t.strokeStyle=ge("--line"),t.lineWidth=1,t.beginPath();for(let c of e)t.moveTo(c+.5,0),t.lineTo(c+.5,r);let{selection:l}=this.session;for(let c=n;c<s;c++){let h=Math.round(this.tops[c+1]-o)-.5;l?.kind==="agent"&&this.rows[c].agents[l.run]===l.index&&(t.fillStyle=ge("--raised"),t.fillRect(0,this.tops[c]-o,a,this.tops[c+1]-this.tops[c])),t.moveTo(0,h),t.lineTo(a,h)}t.globalAlpha=.6,t.stroke(),t.globalAlpha=1}drawLetters(t,e,n){if(!(this.session.runs.length<2)){t.fillStyle=ge("--faint"),t.textAlign="right";for(let s=e;s<n;s++){let r=this.tops[s]-this.scroller.scrollTop+2;this.lanesIn(this.rows[s]).forEach(({total:o},a)=>{t.fillText(In[a],this.gutter-5,r+o/2),r+=o})}}}selectedTasks(){let t=es(this.session);return this.session.runs.map(e=>t?.selection.kind==="task"?lo(e,t.run,t.selection):null)}drawRow(t,e,n,s){let r=s+2;if(this.lanesIn(n).forEach((o,a)=>{n.agents[a]>=0&&e.draw(this.session.runs[a],a,n.agents[a],r,o),r+=o.total}),n.parting<1/0){let o=this.scale.x(n.parting);t.fillStyle=ge("--ink"),t.beginPath(),t.moveTo(o-4,s),t.lineTo(o+4,s),t.lineTo(o,s+5),t.fill()}}drawParting(t,e){let n=this.session.runs.length>1?this.session.difference?.event?.at:void 0;if(n!==void 0){let s=Math.round(this.scale.x(n))+.5;t.strokeStyle=ge("--ink"),t.lineWidth=1,t.setLineDash([4,3]),t.beginPath(),t.moveTo(s,0),t.lineTo(s,e),t.stroke(),t.setLineDash([])}}showNames(t,e){let n=this.rows.length<=Ab,[s,r]=n?[0,this.rows.length]:[t,e],{selection:o}=this.session,a=[s,r,o?.kind,o?.run,o?.index].join();if(this.named?.key===a&&this.named.tops===this.tops)return;this.named={key:a,tops:this.tops};let l=Number(document.activeElement?.dataset.row??-1);for(;this.names.childElementCount>r-s;)this.names.lastElementChild.remove();for(;this.names.childElementCount<r-s;)this.names.append(gn("",c=>this.choose(c.currentTarget)));[...this.names.children].forEach((c,h)=>{let u=c,d=s+h,{name:f,agents:p}=this.rows[d],y=o?.kind==="agent"&&p[o.run]===o.index,m=this.tops[d];u.dataset.row=String(d),u.textContent=u.title=f,u.ariaPressed=String(y),u.tabIndex=h===0||y?0:-1,u.style.transform=`translateY(${m}px)`,u.style.height=`${this.tops[d+1]-m-1}px`}),l>=s&&l<r&&this.names.children[l-s].focus({preventScroll:!0})}choose(t){let e=this.rows[Number(t.dataset.row)],n=e.agents.findIndex(s=>s>=0);this.session.select({run:n,kind:"agent",index:e.agents[n]})}moveByKey(t){let e={ArrowUp:-1,ArrowDown:1,PageUp:-10,PageDown:10}[t.key],n=Number(t.target.dataset.row);if(e===void 0||Number.isNaN(n))return;t.preventDefault(),t.stopPropagation();let s=Math.min(Math.max(n+e,0),this.rows.length-1);this.scrollTo(s),this.draw(),this.names.querySelector(`[data-row='${s}']`)?.focus({preventScroll:!0})}scrollTo(t){let{scrollTop:e,clientHeight:n}=this.scroller,[s,r]=[this.tops[t],this.tops[t+1]];(s<e||r>e+n)&&(this.scroller.scrollTop=s<e?s:r-n)}reveal(){let t=es(this.session);if(t===null||this.scroller.contains(document.activeElement))return;let{run:e,selection:{kind:n,index:s,run:r}}=t,o=n==="agent"?s:e.taskAt(s,this.session.time)?.agent??-1,a=this.rows.findIndex(({agents:l})=>l[r]===o);o>=0&&a>=0&&this.scrollTo(a)}moveCursor(){let t=this.scale.x(this.session.time);this.cursor.hidden=t<this.gutter-1||t>this.scale.left+this.scale.width+1||this.scroller.hidden,this.cursor.style.transform=`translateX(${t}px)`}rowAt(t){let e=0,n=this.rows.length;for(;e<n;){let s=e+n>>1;this.tops[s+1]<=t?e=s+1:n=s}return e}hit(t){let e=this.scroller.getBoundingClientRect(),n=t.clientX-e.left,s=t.clientY-e.top+this.scroller.scrollTop,r=this.rowAt(s),o=this.rows[r];if(o===void 0||n<this.gutter)return null;let a=this.tops[r]+2,l=this.lanesIn(o),c=0;for(;c<l.length-1&&s>=a+l[c].total;c++)a+=l[c].total;let h=this.scale.time(n);return{row:o,run:c,time:h,bar:this.barAt(o.agents[c],c,h,s-a,l[c])}}barAt(t,e,n,s,r){if(t<0)return-1;let o=this.session.runs[e],a=Un(o),l=Math.floor(s/r.height),c=2*((this.scale.to-this.scale.from)/this.scale.width),[h,u]=zl(a,t,o.ticks(n-c),o.ticks(n+c));for(let d=u-1;d>=h;d--)if((a.lane[d]===l&&!r.isCrowded||a.lane[d]===ca)&&o.seconds(a.to[d])>=n-c)return d;return-1}listenToPointer(){let t=null;this.canvas.addEventListener("pointerdown",e=>{e.button===0&&(this.canvas.setPointerCapture(e.pointerId),t={x:e.clientX,y:e.clientY,top:this.scroller.scrollTop,from:this.scale.from,to:this.scale.to,hasMoved:!1})}),this.canvas.addEventListener("pointermove",e=>{if(t===null){this.showTip(e);return}let[n,s]=[e.clientX-t.x,e.clientY-t.y];if(t.hasMoved||=Math.hypot(n,s)>4,t.hasMoved){this.tip.hidden=!0;let r=n/this.scale.width*(t.to-t.from);this.session.zoom(t.from-r,t.to-r),this.scroller.scrollTop=t.top-s}}),this.canvas.addEventListener("pointerup",e=>{t!==null&&!t.hasMoved&&this.click(e),t=null}),this.canvas.addEventListener("pointerleave",()=>this.tip.hidden=!0),this.canvas.addEventListener("dblclick",()=>this.session.zoom(0,1/0)),this.canvas.addEventListener("wheel",e=>this.wheel(e),{passive:!1})}wheel(t){if(t.shiftKey&&t.deltaX===0)return;t.preventDefault();let{from:e,to:n,width:s}=this.scale;if(Math.abs(t.deltaX)>Math.abs(t.deltaY)){let a=t.deltaX/s*(n-e);this.session.zoom(e+a,n+a);return}let r=this.scale.time(t.clientX-this.scroller.getBoundingClientRect().left),o=Math.exp(Math.min(Math.max(t.deltaY,-100),100)*.003);this.session.zoom(r-(r-e)*o,r+(n-r)*o)}click(t){let e=this.hit(t);if(e===null)return;let{row:n,run:s,bar:r,time:o}=e,a=r<0?-1:Un(this.session.runs[s]).task[r];a>=0?this.session.select({run:s,kind:"task",index:a}):n.agents[s]>=0&&this.session.select({run:s,kind:"agent",index:n.agents[s]}),this.session.seek(o)}showTip(t){let e=this.hit(t);if(this.canvas.classList.toggle("on-bar",e!==null&&e.bar>=0),e===null||e.bar<0){this.tip.hidden=!0;return}let n=this.session.runs[e.run],s=Un(n),[r,o]=[n.seconds(s.from[e.bar]),Math.min(n.seconds(s.to[e.bar]),n.header.end)],a=f=>Ke(f,(o-r)/20,this.session.clock);this.tip.replaceChildren(X("strong",{},n.header.tasks[s.task[e.bar]]??e.row.name),` ${n.header.barKinds[s.kind[e.bar]]} \xB7 ${e.row.name}`,X("br"),`${a(r)} to ${a(o)}, ${Ui(o-r)}`),this.tip.hidden=!1;let l=this.element.getBoundingClientRect(),c=this.tip.offsetParent.getBoundingClientRect(),h=Math.min(t.clientX-c.left+12,l.width-this.tip.offsetWidth-8),u=t.clientY-c.top+16,d=u+this.tip.offsetHeight<c.height?u:u-this.tip.offsetHeight-28;this.tip.style.transform=`translate(${Math.round(h)}px, ${Math.round(d)}px)`}};var Zg=200,gc=class{constructor(t){this.session=t;let n=X("tr",{},...["run","scenario","kind","strategy","seed","state","started",""].map(s=>X("th",{scope:"col"},s)));this.element=X("section",{class:"runs","aria-label":"Runs"},this.search,X("div",{class:"runs-table"},X("table",{},X("thead",{},n),this.rows),this.note)),this.search.addEventListener("input",()=>this.show())}session;element;search=X("input",{type:"search",placeholder:"Name, kind, strategy, id\u2026","aria-label":"Search runs",autofocus:!0});rows=X("tbody");note=X("p",{class:"empty"});entries=[];askedAt=-1/0;update(t){t.has("layout")&&performance.now()>this.askedAt+1e3?(this.askedAt=performance.now(),this.session.backend.runs().then(e=>{this.entries=e,this.show()},e=>this.note.textContent=Si(e).join(" "))):t.has("runs")&&this.show()}show(){let t=this.search.value.toLowerCase().split(/\s+/),e=this.entries.filter(s=>{let r=[s.id,s.name,s.kind,s.strategy,s.state,`seed ${s.seed}`].join(" ").toLowerCase();return t.every(o=>r.includes(o))});this.rows.replaceChildren(...e.slice(0,Zg).map(s=>this.makeRow(s)));let n=e.length-Zg;this.note.textContent=n>0?`${n} older runs are left out: search for them.`:e.length===0?"No stored run is like that.":""}makeRow(t){let e=this.session.runs.map(({header:o})=>o.run.id),n=o=>{this.session.open(o),this.element.closest("dialog")?.close()},s=e[0],r=X("td",{class:"actions"},gn("Open",()=>n([t.id]),{"aria-label":`Open ${t.id}`,disabled:e.length===1&&s===t.id}));return s!==void 0&&r.append(gn("Beside",()=>n([s,t.id]),{"aria-label":`Open ${t.id} beside ${s}`,disabled:e.includes(t.id),title:`Show it beside ${s}`})),X("tr",{"aria-current":e.includes(t.id)?"true":null},X("th",{scope:"row"},t.id),X("td",{},t.name),X("td",{},t.kind),X("td",{},t.strategy),X("td",{},t.seed),X("td",{class:t.state},t.state),X("td",{},Rb(t.started)),r)}};function Rb(i){let t=new Date(i),e=t.toDateString()===new Date().toDateString(),n=t.toLocaleTimeString("en-GB",{hour:"2-digit",minute:"2-digit"});return e?`today ${n}`:`${t.toLocaleDateString("en-GB",{day:"numeric",month:"short"})} ${n}`}var Pb=["crash","recovery","stop","loss","late","fault"],Kg=new WeakMap;function ns(i){let t=Kg.get(i);if(t===void 0){let{header:e}=i,n=i.column("moment.kind"),s=i.column("moment.agent"),r=i.column("moment.task"),o=i.column("moment.text"),a=Array.from(i.column("moment.time"),(l,c)=>({time:i.seconds(l),kind:e.momentKinds[n[c]],agent:s[c],task:r[c],text:e.texts[o[c]]??""}));t=a.filter(({time:l,kind:c,agent:h},u)=>Pb.includes(c)&&(c!=="stop"||!a.slice(Math.max(u-8,0),u).some(d=>d.agent===h&&d.time===l))),Kg.set(i,t)}return t}function _c(i,{kind:t,agent:e,task:n,text:s},r=1){let o=i.header.agents[e]??(e<0?"":`Agent ${e+1}`),a=r>1?`${r} tasks`:i.header.tasks[n]??"A task",l=s===""||s==="crash in the scenario"?"":`: ${s}`;switch(t){case"crash":return`${o} crashed${l}`;case"recovery":return`${o} is back`;case"stop":return`${o} left${l}`;case"loss":return`${a} lost${l}`;case"late":return r>1?`${a} late`:`${a} late by ${s}`;default:return`${o||a} ${s}`}}var Ib={crash:1e-6,loss:.001,late:.02},Jg=new WeakMap;function jg(i){let t=Jg.get(i);return t===void 0&&(t=Lb(i),Jg.set(i,t)),t}function Lb(i){let t=[],e=new Map;for(let{time:n,kind:s,agent:r,task:o,text:a}of ns(i)){let l=s==="crash"?Xs(i,r):i.header.tasks[o];if(s!=="crash"&&s!=="loss"&&s!=="late"||l===void 0)continue;let c=Db(a,l),h=s==="late"?"late":s+c,u=e.get(h);if(u===void 0||n-u.at>Ib[s]*i.header.planned){let d=c===""?"":s==="late"?` by ${c}`:`: ${c}`,f={at:n,kind:s,names:[l],reason:d};t.push(f),e.set(h,f)}else u.names.includes(l)||(u.names.push(l),u.reason=s==="late"?"":u.reason)}return t}function Db(i,t){let e=i.startsWith(`${t} `)?/(?: is done |: )(.*?)(?: late)?$/.exec(i)?.[1]??"":i;return e==="crash in the scenario"?"":e}var $d=12,qd=3,Qg=new Set(["call","bid","refusal","defeat"]),Nb={done:"done in time",late:"late","not-done":"not done",unknown:"unknown",agent:""},yc=class{constructor(t){this.session=t;this.timeline=new po(t),this.element=X("section",{class:"story","aria-label":"Story"},X("div",{class:"bar-of-tools"},this.search),this.found,this.head,this.state,this.top,this.timeline.element),this.search.addEventListener("input",()=>this.find()),this.search.addEventListener("keydown",({key:e})=>e==="Enter"&&this.found.querySelector("button")?.click())}session;element;search=X("input",{type:"search",placeholder:"Find an agent or a task","aria-label":"Find an agent or a task"});found=X("ul",{class:"found","aria-label":"Found"});head=X("header",{class:"story-head"});state=X("p",{class:"story-state"});top=X("div",{class:"story-top"});brief=gn("Bids",()=>this.toggleBids(),{class:"toggle",title:"Show calls, bids and refusals","aria-pressed":"true"});timeline;key="";askedAt=0;story=null;isBrief=!1;update(t){t.has("runs")&&hc(this.element,this.session),(t.has("selection")||t.has("runs"))&&this.load(),(t.has("time")||t.has("selection")||t.has("runs"))&&(this.showState(),this.timeline.follow())}find(){let t=this.search.value.trim().toLowerCase(),e=this.session.runs[0],n=t===""||e===void 0?[]:[...e.header.agents,...e.header.tasks].filter(r=>r.toLowerCase().includes(t));n.sort((r,o)=>Number(o.toLowerCase().startsWith(t))-Number(r.toLowerCase().startsWith(t)));let s=n.length>$d?`and ${n.length-$d} more`:t!==""&&n.length===0?"No agent or task has this name.":null;this.found.replaceChildren(...n.slice(0,$d).map(r=>X("li",{},$s(this.session,0,r))),...s===null?[]:[X("li",{class:"faint"},s)])}load(){let t=es(this.session);if(t===null){this.key="",this.head.replaceChildren(),this.showTroubles();return}let{run:e,selection:{kind:n,run:s},name:r}=t,o=`${e.header.run.id} ${n} ${r} ${this.session.runs.length}`,a=`${o} ${e.header.end}`,l=this.key.startsWith(`${o} `);a===this.key||l&&e.header.run.state==="running"&&performance.now()<this.askedAt+3e3||(this.key=a,this.askedAt=performance.now(),this.head.replaceChildren(X("h2",{},r),X("span",{class:"faint"},n),this.choice(s),this.brief,gn("Close",()=>this.session.select(null),{class:"link quiet"})),l||(this.search.value="",this.find(),this.say("Reading the history\u2026")),this.session.backend.story(e.header.run.id,n,r).then(c=>{a===this.key&&(this.story={story:c,run:s},this.show())},c=>a===this.key&&this.say(Si(c).join(" "))))}say(t){this.story=null,this.brief.hidden=!0,this.top.replaceChildren(),this.timeline.say(t)}toggleBids(){this.isBrief=!this.isBrief,this.brief.ariaPressed=String(!this.isBrief),this.show()}choice(t){return uo(this.session,t,e=>{let n=es(this.session),s=this.session.runs[e];if(n!==null&&s!==void 0){let r=lo(s,n.run,n.selection);r>=0&&this.session.select({run:e,kind:n.selection.kind,index:r})}})}show(){if(this.story===null)return;let{run:t,story:{subject:e,lines:n,outcome:s,conclusion:r}}=this.story,o=c=>ho(this.session,t,c,e),a=Nb[s]??s;this.top.replaceChildren(X("p",{class:`conclusion ${s}`},...a===""?[]:[X("strong",{},a)],X("span",{},...o(r))));let l=n.filter(({kind:c})=>!this.isBrief||!Qg.has(c));this.timeline.show(`History of ${e}`,l.map(({at:c,kind:h,text:u})=>({at:c,kind:h,describe:()=>o(u)}))),this.brief.hidden=!n.some(({kind:c})=>Qg.has(c))}showState(){let t=es(this.session);if(this.state.hidden=t===null,t===null)return;let{run:e,selection:{kind:n,index:s}}=t,{time:r,clock:o}=this.session,a=n==="agent"?Fb(e,s,r):Bb(e,s,r,o);this.state.textContent!==a&&(this.state.textContent=a)}showTroubles(){let t=Ub(this.session.runs),e="What went wrong";this.story=null,this.top.replaceChildren(X("p",{class:"empty"},"Select an agent or a task to read its history, in the world or the chart."),...t.length===0?[]:[X("h3",{},e)]),this.timeline.show(e,t.map(n=>({at:n.at,kind:n.kind,describe:()=>this.describeTrouble(n)})))}describeTrouble({kind:t,names:e,reason:n,run:s,isShared:r}){let o=e.slice(0,qd).flatMap((l,c)=>[c===0?"":", ",$s(this.session,s,l)]),a=e.length>qd?` and ${e.length-qd} others`:"";return[r?"":`${In[s]}: `,...o,a," ",X("strong",{},kb[t]),n]}};function Ub(i){let t=new Map;return i.forEach((e,n)=>{for(let s of jg(e)){let r=[s.at.toFixed(3),s.kind,s.reason,...s.names].join(),o=t.get(r);t.set(r,{...s,run:o?.run??n,isShared:o!==void 0||i.length===1})}}),[...t.values()].sort((e,n)=>e.at-n.at)}var kb={crash:"crashed",loss:"lost",late:"late"},Ob={0:"idle",1:"at work",2:"down",3:"gone"};function Fb(i,t,e){let{status:n,held:s}=i.statusAt(t,e);return`now ${Ob[n]}${s===0?"":`, holds ${s} ${s===1?"task":"tasks"}`}`}function Bb(i,t,e,n){let s=i.taskAt(t,e);if(s===null)return"not announced yet";let r=s.agent<0?"":`, ${Xs(i,s.agent)}`;return`now ${s.kind}${r}, since ${Ke(s.since,1,n)}`}var zb=["failures","kernel","negotiation","network"],xc=class{constructor(t){this.session=t}session;element=X("section",{class:"summary","aria-label":"Summary",tabindex:0});update(t){if(t.has("runs")){let{runs:e}=this.session;this.element.replaceChildren(...e.map((n,s)=>X("div",{},Vb(n,e.length>1?`${In[s]}: `:""),...Hb(n))))}}};function Gb(i,t){return`${om(i,0)} to ${Ke(t,60,i)}`}function Vb({header:i},t){let{run:e,end:n}=i,s=[["run",e.id],["kind",e.kind],["strategy",e.strategy],["seed",e.seed],...i.clock===void 0?[]:[["local time",Gb(i.clock,n)]],["simulated",`${Ke(n)} of ${Ui(i.planned)}`],[e.state==="completed"&&e.shortfall!==""?"ended":e.state,e.endReason||"so far"],["agents",String(i.agentCount)]];return X("div",{class:"facts"},X("h3",{},t+e.name),...e.shortfall===""?[]:[X("p",{class:"shortfall"},X("strong",{},e.shortfall)),X("ul",{},...e.undone.map(({reason:r,count:o})=>X("li",{},`${o} ${r}`)))],X("dl",{},...s.flatMap(([r,o])=>[X("dt",{},r),X("dd",{},o)])),...e.reproduce===""?[]:[X("p",{class:"faint"},"The command that repeats it:"),X("code",{},e.reproduce)])}function Hb(i){let t=new Map;for(let n of i.header.metrics){let s=n.name.split(".")[0];t.set(s,[...t.get(s)??[],n])}let e=n=>n==="tasks"?-2:zb.indexOf(n);return[...t].sort(([n],[s])=>e(n)-e(s)||n.localeCompare(s)).map(([n,s])=>X("table",{},X("caption",{},n),X("tbody",{},...s.map(({name:r,unit:o,column:a})=>X("tr",{},X("th",{scope:"row",title:r},vs(r).replace(`${n} `,"")),X("td",{},bs(i.column(a).at(-1),o)))))))}var Wb=new Set(["taskswarm","kind","name","description","seed"]);function t0(i){let t=[],e=(n,s)=>{if(!(t.length>=2e4))if(Array.isArray(n)&&n.some(r=>typeof r=="object"))n.forEach((r,o)=>e(r,`${s}[${o}]`));else if(typeof n=="object"&&n!==null&&!Array.isArray(n))for(let[r,o]of Object.entries(n))e(o,s===""?r:`${s}.${r}`);else Wb.has(s)||t.push({path:s,value:ki(n)})};return e(i,""),t}function e0(i,t){let e=new Set(t.header.agents),n=t.header.tasks,s=new Set(n),r=[];for(let[o,a]of Object.entries(i??{})){if(!Array.isArray(a)||a.some(u=>typeof u!="object"||u===null))continue;let l=a,c=l.map(({name:u})=>u).filter(u=>typeof u=="string"),h=c.filter(u=>s.has(u)||n.some(d=>d.startsWith(u)));h.length>0&&!c.some(u=>e.has(u))&&!n0(i,o,new Set(h))&&r.push({path:o,entries:l,share:h.length/l.length})}return r.sort((o,a)=>a.share-o.share)}function n0(i,t,e){return typeof i=="object"&&i!==null&&Object.entries(i).some(([n,s])=>typeof s=="string"?t===`${n}s`&&e.has(s):n0(s,t,e))}function ki(i){return Array.isArray(i)?`[${i.map(ki).join(", ")}]`:typeof i=="object"&&i!==null?`{ ${Object.entries(i).map(([e,n])=>`${ki(e)}: ${ki(n)}`).join(", ")} }`:typeof i!="string"?String(i):!/^([-+]?[\d.]+(e[-+]?\d+)?|true|false|null|yes|no|~)$|^- |\s$/i.test(i)&&/^[\w./+-][\w ./+*?%^-]*$/.test(i)?i:JSON.stringify(i)}function Yd(i,t){let[,e,n]=/^(.*?)(\d*)$/.exec(i),s=n===""?`${e}-`:e;for(let r=Math.max(Number(n)+1,2);;r++){let o=`${s}${String(r).padStart(n.length,"0")}`;if(!t.has(o))return o}}function vc(i){let t=[[3600,"h"],[60,"min"],[1,"s"],[.001,"ms"],[1e-6,"us"]],[e,n]=t.find(([o])=>i>=1.5*o)??[1e-6,"us"],s=i/e,r=s>=30?10:s>=10?5:1;return`${Math.max(Math.round(s/r)*r,1)}${n}`}function Zd(i){return`${Number(i.toFixed(6))}s`}var mo=class extends Error{},s0=[{title:"Crash",make:Xb,isPossible:({agentCount:i})=>i>0},{title:"Cut link",make:$b,isPossible:({agentCount:i})=>i>1},{title:"Slow down",make:qb,isPossible:({agentCount:i})=>i>0},{title:"Add tasks",make:Yb,isPossible:({tasks:i})=>i.length>0},{title:"Strategy",make:Zb,isPossible:({strategies:i})=>i.length>1},{title:"Setting",make:Kb,isPossible:({settings:i})=>i.length>0}];function Xb(i){let t=Jd(i,"Agent that crashes"),e=qs("For how long",vc(i.span)),n=X("input",{type:"checkbox",change:()=>e.disabled=n.checked});return{title:"Crash",element:go(t,"for",e,X("label",{},n," for good")),summary:()=>`${t.value} crashes ${n.checked?"for good":`for ${e.value}`}`,lines:s=>[Kd(s,`crash: ${ki(Ss(t))}, ${n.checked?"permanent: true":`repair: ${Ss(e)}`}`)]}}function $b(i){let t=Jd(i,"Agent on one side"),e=qs("Agent on the other side; empty: everyone","","everyone");e.setAttribute("list","agent-names");let n=qs("For how long",vc(i.span));return{title:"Cut link",element:go("between",t,"and",e,"for",n),summary:()=>`nothing passes between ${t.value} and ${e.value||"everyone"} for ${n.value}`,lines:s=>[Kd(s,`cut: { between: [${ki(Ss(t))}]${e.value.trim()===""?"":`, and: [${ki(e.value.trim())}]`} }, for: ${Ss(n)}`)]}}function qb(i){let t=Jd(i,"Agent that slows down"),e=qs("Share of its speed","50%"),n=qs("For how long",vc(i.span)),s=()=>e.value.trim().endsWith("%")?Number.parseFloat(e.value)/100:Number(e.value);return{title:"Slow down",element:go(t,"to",e,"of its speed for",n),summary:()=>`${t.value} goes at ${e.value} of its speed for ${n.value}`,lines:r=>{if(!(s()>0))throw new mo("Write a share of the speed, such as 50%.");let o=Number(s().toFixed(6));return[Kd(r,`slow: ${ki(Ss(t))}, factor: ${o}, for: ${Ss(n)}`)]}}}function Yb(i){let t=i.tasks.flatMap(c=>c.entries.map(h=>({list:c,entry:h}))),e=({path:c})=>i.tasks.length>1?`${c}: `:"",n=X("select",{"aria-label":"Task to copy"},...t.map(({list:c,entry:h},u)=>X("option",{value:u},e(c)+String(h.name)))),s=X("input",{type:"number",min:1,max:100,value:1,"aria-label":"Number of tasks"}),r=X("textarea",{rows:5,spellcheck:"false","aria-label":"The new task"}),o=()=>t[Number(n.value)],a=()=>{let{entry:c}=o(),h=typeof c.name=="string"?{name:Yd(c.name,i.taskNames)}:{};r.value=ki({...c,...h})},l=t.findIndex(({entry:c})=>c.name===i.task);return n.value=String(Math.max(l,0)),n.addEventListener("change",a),a(),{title:"Add tasks",element:go(s,"like",n,r),summary:()=>`${s.value} more in ${o().list.path}, like ${String(o().entry.name)}`,lines:()=>{let c=Math.min(Math.max(Math.floor(Number(s.value)),1),100),h=Ss(r),u=new Set(i.taskNames),d=/\bname: ("[^"]*"|[^,{}]+?)(?=\s*[,}])/.exec(h);return Array.from({length:c},(f,p)=>{let y=d?.[1]===void 0?"":d[1].replaceAll('"',""),m=p===0||y===""?y:Yd(y,u);return u.add(m),`${o().list.path}[]=${d===null?h:h.replace(d[0],`name: ${ki(m)}`)}`})}}}function Zb({strategies:i,settings:t}){let e=t.find(({path:s})=>s==="allocation.strategy")?.value,n=X("select",{"aria-label":"Strategy"},...i.map(s=>X("option",{value:s,disabled:s===e},s===e?`${s} (now)`:s)));return n.value=i.find(s=>s!==e)??"",{title:"Strategy",element:go("allocate by",n),summary:()=>`tasks are allocated by ${n.value}${e===void 0?"":` instead of ${e}`}`,lines:()=>[`allocation.strategy=${n.value}`]}}function Kb({settings:i}){let t=qs("Setting","","search, such as network.loss");t.classList.add("wide"),t.type="search";let e=qs("New value","","new value"),n=X("span",{class:"faint"}),s=X("ul",{class:"found","aria-label":"Settings"}),r=()=>{let o=t.value.toLowerCase().split(/\s+/),a=i.find(c=>c.path===t.value);n.textContent=a===void 0?"":`now ${a.value}`;let l=a!==void 0?[]:i.filter(c=>o.every(h=>`${c.path} ${c.value}`.toLowerCase().includes(h))).sort((c,h)=>i0(c.path)-i0(h.path));s.replaceChildren(...l.slice(0,8).map(c=>X("li",{},X("button",{type:"button",class:"link",click:()=>{t.value=c.path,e.value=c.value,r(),e.select(),e.focus()}},c.path," ",X("span",{class:"value"},c.value)))))};return t.addEventListener("input",r),r(),{title:"Setting",element:go(t,s,"=",e,n),summary:()=>t.value===""?"a setting changes":`${t.value} becomes ${e.value||"\u2026"}`,lines:()=>[`${Ss(t)}=${Ss(e)}`]}}function Kd(i,t){return`faults[]={ at: ${Zd(i)}, ${t} }`}function Jd({agent:i},t){let e=qs(t,i);return e.setAttribute("list","agent-names"),e.dataset.agent="",e}function qs(i,t,e=""){return X("input",{type:"text",value:t,placeholder:e,"aria-label":i,spellcheck:"false",autocomplete:"off"})}function Ss(i){let t=i.value.trim();if(t==="")throw new mo(`Fill in: ${i.ariaLabel??"this field"}.`);return t}function go(...i){return X("div",{class:"fields"},...i.map(t=>typeof t=="string"?X("span",{},t):t))}function i0(i){return i.split(/[.[]/).length}function r0(i,t,e){let n=r=>/^[\w.=/%:-]+$/.test(r)?r:`'${r.replaceAll("'","'\\''")}'`,s=[`--at ${Zd(t)}`,...e.map(r=>`--set ${n(r)}`)];return[`taskswarm fork ${i}`,...s].join(` \\
  `)}var Jb=2e3,jb="Add what is to change here. The run is then simulated anew from this instant, beside this one.",bc=class{constructor(t){this.session=t;this.element=X("section",{class:"what-if","aria-label":"What if"},X("header",{},this.title,this.choice),this.adders,this.list,this.summary,this.problem,this.simulate,this.details,this.names),this.element.addEventListener("input",()=>this.showCommand())}session;element;title=X("h2");choice=X("div");names=X("datalist",{id:"agent-names"});adders=X("div",{class:"adders",role:"group","aria-label":"Add a change"});list=X("ol",{class:"edits","aria-label":"Changes"});problem=X("p",{class:"problem",role:"alert"});simulate=gn("Simulate",()=>{this.fork()},{class:"primary"});summary=X("p",{class:"summary"});command=X("code");details=X("details",{toggle:()=>this.showCommand()},X("summary",{},"As a command"),this.command);items=[];run=0;readFor="";instant="";seen=null;scenario={settings:[],tasks:[],strategies:[]};update(t){let e=Vd(this.session,this.session.time);this.instant!==e&&(this.instant=e,this.title.textContent=`What if, at ${e}`,this.showSummary()),t.has("runs")&&this.read(),t.has("selection")&&this.takeSelection(),this.details.open&&t.has("time")&&this.showCommand()}get parent(){return this.session.runs[Math.min(this.run,this.session.runs.length-1)]}read(){let t=this.parent,e=this.session.runs.map(({header:s})=>s.run.id).join(" ")+this.run;if(t===void 0||e===this.readFor)return;this.readFor=e,this.choice.replaceChildren(uo(this.session,this.run,s=>{this.run=s,this.read()}));let n=t.header.agents.slice(0,Jb);this.names.replaceChildren(...n.map(s=>X("option",{value:s}))),this.session.backend.scenario(t.header.run.id).then(({document:s,strategies:r})=>{this.scenario={settings:t0(s),tasks:e0(s,t),strategies:r},this.offer()},s=>{this.problem.textContent=Si(s).join(`
`),this.offer()})}offer(){let t=this.choices(),e=s0.filter(({isPossible:n})=>n(t));this.adders.replaceChildren(...e.map(({title:n,make:s})=>gn(n,()=>this.add(s(this.choices())),{"aria-label":`Add: ${n}`}))),this.showCommand()}choices(){let t=this.parent,e=es(this.session),n=e?.selection.kind==="agent"?e.name:Qb(t);return{...this.scenario,agentCount:t.agentCount,agent:n,span:t.header.planned/40,taskNames:new Set(t.header.tasks),task:e?.selection.kind==="task"?e.name:null}}add(t){let e=X("p",{class:"problem",role:"alert"}),n={edit:t,error:e,element:X("li",{},X("strong",{},t.title),gn("\xD7",()=>this.remove(n),{class:"link quiet","aria-label":`Remove: ${t.title}`}),t.element,e)};this.items.push(n),this.list.append(n.element),t.element.querySelector("input, select")?.focus(),this.showCommand()}remove(t){this.items=this.items.filter(e=>e!==t),t.element.remove(),this.showCommand()}takeSelection(){let t=es(this.session);if(this.session.selection===this.seen)return;this.seen=this.session.selection;let e=this.items.at(-1)?.element.querySelector("[data-agent]");t?.selection.kind==="agent"&&e&&(e.value=t.name,this.showCommand())}showCommand(){if(this.simulate.disabled=this.items.length===0,this.details.hidden=this.items.length===0,this.showSummary(),this.parent!==void 0&&this.details.open){let t=this.items.flatMap(({edit:e})=>{try{return e.lines(this.session.time)}catch{return[]}});this.command.textContent=r0(this.parent.header.run.id,this.session.time,t)}}showSummary(){let t=this.items.map(({edit:e})=>e.summary()).join(", and ");this.summary.textContent=t===""?jb:`At ${this.instant}, ${t}.`}async fork(){let t=this.parent,e=this.session.time,n=this.collect(e);if(!(t===void 0||n===null)){this.simulate.disabled=!0,this.simulate.textContent="Starting\u2026";try{let s=await this.session.backend.fork(t.header.run.id,e,n.flat());this.run=0,this.session.open([t.header.run.id,s]),this.session.play(!0)}catch(s){this.showProblems(Si(s),n)}finally{this.simulate.disabled=!1,this.simulate.textContent="Simulate"}}}collect(t){this.problem.textContent="";let e=!0,n=this.items.map(({edit:s,error:r})=>{r.textContent="";try{return s.lines(t)}catch(o){if(!(o instanceof mo))throw o;return r.textContent=o.message,e=!1,[]}});return e?n:null}showProblems(t,e){let n=[];for(let s of t){let r=h=>e.findIndex(u=>u.some(d=>s.includes(h(d)))),o=r(h=>h),a=o>=0?o:r(h=>h.slice(0,h.indexOf("=")).replace("[]","[")),l=e.length===1?0:a,c=this.items[l];if(c===void 0)n.push(s);else{let h=e[l].reduce((u,d)=>u.replace(`--set ${d}: `,""),s);c.error.textContent=[c.error.textContent,h].filter(Boolean).join(`
`)}}this.problem.textContent=n.join(`
`)}};function Qb(i){let{load:t}=Un(i);return i.header.agents[t.reduce((e,n,s)=>n>t[e]?s:e,0)]??""}function o0(i){let t=[{id:"story",title:"Story",place:"side",panel:new yc(i)},{id:"events",title:"Events",place:"side",panel:new fc(i)},{id:"gantt",title:"Gantt chart",place:"below",panel:new mc(i)},{id:"curves",title:"Curves",place:"below",panel:new cc(i)},{id:"summary",title:"Summary",place:"below",panel:new xc(i)},{id:"difference",title:"Difference",place:"below",panel:new uc(i)}],{isServer:e,initial:n}=i.backend;return e?[...t,{id:"what-if",title:"What if",place:"side",panel:new bc(i)},{id:"runs",title:"Runs",place:"dialog",panel:new gc(i)}]:t.filter(({id:s})=>s!=="difference"||n.length>1)}var is=15,Ms=24,tS=15,eS=4,nS={crash:"--red",recovery:"--green"},Ma=[1e-4,2e-4,5e-4,.001,.002,.005,.01,.02,.05,.1,.2,.5,1,2,5,10,20,30,...[1,2,5,10,20,30].map(i=>60*i),...[1,2,4,8,12,24,48,120,240,720].map(i=>3600*i)],Sc=class{constructor(t){this.session=t;let e=(n,s,r)=>{let o=document.createElement("button");return o.type="button",o.className="icon",o.ariaLabel=o.title=s,o.innerHTML=`<svg><use href="#icon-${n}"/></svg>`,o.addEventListener("click",r),o};this.playButton=e("play","Play",()=>this.toggle()),this.liveButton=document.createElement("button"),this.liveButton.type="button",this.liveButton.className="live",this.liveButton.textContent="Live",this.liveButton.title="Stay at the end of the run while it goes on",this.liveButton.addEventListener("click",()=>t.follow()),this.speeds.ariaLabel="Speed",this.speeds.title="Simulated time for each second",this.speeds.addEventListener("change",()=>t.setSpeed(Number(this.speeds.value))),this.clock.className="clock",this.track.className="track",this.track.tabIndex=0,this.track.role="slider",this.track.ariaLabel="Time",this.cursor.className="cursor",this.hint.className="hint",this.hint.hidden=!0,this.track.append(this.canvas,this.cursor,this.hint),this.element.append(e("back","Previous event (,)",()=>{this.step(-1)}),this.playButton,e("next","Next event (.)",()=>{this.step(1)}),this.clock,this.track,this.speeds,this.liveButton),this.listen(),new ResizeObserver(()=>t.changed("layout")).observe(this.track)}session;element=document.getElementById("timebar");track=document.createElement("div");canvas=document.createElement("canvas");cursor=document.createElement("div");hint=document.createElement("div");clock=document.createElement("span");playButton;liveButton;speeds=document.createElement("select");isFollowed=!0;width=0;update(t){let{session:e}=this;e.isPlaying&&this.keepInView(t.has("span")),(t.has("runs")||t.has("layout"))&&(this.width=this.track.clientWidth),(t.has("runs")||t.has("layout")||t.has("span")||t.has("difference"))&&this.draw(),this.placeCursor();let n=e.isPlaying?"pause":"play";this.playButton.ariaLabel!==(e.isPlaying?"Pause":"Play")&&(this.playButton.querySelector("use").setAttribute("href",`#icon-${n}`),this.playButton.ariaLabel=e.isPlaying?"Pause":"Play",this.playButton.title=`${this.playButton.ariaLabel} (space)`),this.liveButton.hidden=!e.isLive,this.liveButton.ariaPressed=String(e.isFollowing),this.showSpeed()}toggle(){let{session:t}=this;!t.isPlaying&&t.time>=t.end&&!t.isLive&&t.seek(0),t.play(!t.isPlaying)}get sensibleSpeed(){let t=this.whole/60,e=n=>Math.abs(Math.log(n/t));return Ma.reduce((n,s)=>e(s)<e(n)?s:n)}changeSpeed(t){let e=Ma.findIndex(n=>n>=this.session.speed*.999);this.session.setSpeed(Ma[Math.min(Math.max(e+t,0),Ma.length-1)])}async step(t){let{session:e}=this;e.play(!1);let s=e.runs.map(r=>iS(r,"event.time",e.time,t)).filter(r=>r!==null);if(s.length>0)e.seek(t>0?Math.min(...s):Math.max(...s));else if(e.runs[0]?.column("event.time").length===0){let[r]=await e.backend.events(e.wanted[0],e.time,t).catch(()=>[]);e.seek(r?.at??e.time)}}stepMark(t){let{session:e}=this,n=e.runs.flatMap(s=>ns(s)).map(({time:s})=>s).filter(s=>(s-e.time)*t>2*e.runs[0].header.tick);n.length>0&&(e.play(!1),e.seek(t>0?Math.min(...n):Math.max(...n)))}get from(){return this.session.view[0]}get to(){return this.session.view[1]}get whole(){return this.session.length}timeAt(t){let e=this.track.getBoundingClientRect();return this.from+(t-e.left)/Math.max(e.width,1)*(this.to-this.from)}xOf(t){return(t-this.from)/Math.max(this.to-this.from,1e-9)*this.width}listen(){let{track:t,session:e}=this,n=!1;t.addEventListener("pointerdown",s=>{s.button===0&&(t.setPointerCapture(s.pointerId),n=e.isPlaying,e.play(!1),e.seek(this.markAt(s.clientX)[0]?.time??this.timeAt(s.clientX)))}),t.addEventListener("pointermove",s=>{t.hasPointerCapture(s.pointerId)&&e.seek(this.timeAt(s.clientX)),this.showHint(s.clientX)}),t.addEventListener("pointerup",()=>n&&e.play(!0)),t.addEventListener("pointerleave",()=>{this.hint.hidden=!0}),t.addEventListener("dblclick",()=>this.zoom(0,1e9)),t.addEventListener("wheel",s=>{if(s.preventDefault(),Math.abs(s.deltaX)>Math.abs(s.deltaY)||s.shiftKey){let r=(s.deltaX||s.deltaY)/this.width*(this.to-this.from);e.zoom(this.from+r,this.to+r)}else this.zoom(this.timeAt(s.clientX),1.0015**s.deltaY)},{passive:!1})}zoom(t,e){let n=Math.max(this.whole*1e-6,1e-6),s=Math.min(Math.max((this.to-this.from)*e,n),this.whole),r=(t-this.from)/Math.max(this.to-this.from,1e-12);this.session.zoom(t-r*s,t+(1-r)*s)}keepInView(t){let{time:e}=this.session,n=this.to-this.from,s=e>=this.from&&e<=this.to;!s&&this.isFollowed&&!t?this.session.zoom(e-.05*n,e+.95*n):this.isFollowed=s}placeCursor(){let{session:t,track:e}=this,n=this.xOf(t.time);this.cursor.style.transform=`translateX(${n.toFixed(1)}px)`,this.cursor.hidden=n<-1||n>this.width+1;let s=Ke(t.time,this.whole/5e3,t.clock),r=`${s} / ${Ke(t.end,Math.max(this.whole/5e3,.1),t.clock)}`;this.clock.textContent!==r&&(this.clock.textContent=r,e.ariaValueMin="0",e.ariaValueMax=t.end.toPrecision(6),e.ariaValueNow=t.time.toPrecision(6),e.ariaValueText=s)}showSpeed(){let{speed:t}=this.session;if(Number(this.speeds.value)!==t){let e=Ma.filter(s=>s>=this.whole/6e3&&s<=this.whole/2),n=[...new Set([...e,t])].sort((s,r)=>s-r);this.speeds.replaceChildren(...n.map(s=>{let r=new Option(s<60?`${s}\xD7`:`${Ui(s)}/s`,String(s));return r.selected=s===t,r}))}}markAt(t){let e=t-this.track.getBoundingClientRect().left,n=[null],s=eS+.01;for(let r of this.session.runs)for(let o of ns(r)){let a=Math.abs(this.xOf(o.time)-e);a<s&&(n=[o,r],s=a)}return n}showHint(t){let[e,n]=this.markAt(t),s=e?.time??this.timeAt(t);this.hint.hidden=s<0||s>this.whole,this.hint.textContent=Ke(s,(this.to-this.from)/1e3,this.session.clock)+(e===null?"":` \xB7 ${_c(n,e)}`);let r=t-this.track.getBoundingClientRect().left,o=Math.min(Math.max(r-this.hint.offsetWidth/2,0),this.width-this.hint.offsetWidth);this.hint.style.transform=`translateX(${Math.round(o)}px)`}draw(){let{canvas:t,session:e,width:n}=this,s=is+Ms+tS,r=devicePixelRatio;(t.width!==Math.round(n*r)||t.height!==Math.round(s*r))&&(t.width=Math.round(n*r),t.height=Math.round(s*r));let o=t.getContext("2d");if(o.setTransform(r,0,0,r,0,0),o.clearRect(0,0,n,s),n===0||e.runs.length===0)return;o.fillStyle=ge("--line"),o.fillRect(0,is+Ms,n,1),this.drawTimes(o,n),e.runs.forEach((u,d)=>this.drawAwards(o,u,d,n)),e.runs.forEach(u=>this.drawMarks(o,u));let a=(u,d,f)=>{if(u!=null){let p=this.xOf(u);o.fillStyle=ge(d),o.fillRect(p-.75,0,1.5,is+Ms),o.strokeStyle=ge("--panel"),o.lineWidth=4,o.lineJoin="round",o.strokeText(f,p+5,is+9),o.fillText(f,p+5,is+9),o.lineWidth=1}};o.textAlign="left";let l=e.runs[1]?.header.run.fork?.at,c=e.difference?.event?.at,h=l!==void 0&&c!==void 0&&Math.abs(this.xOf(c)-this.xOf(l))<30;if(a(l,"--pink",h?"":"fork"),a(c,"--ink",h?"fork, first difference":"first difference"),this.to-this.from<.999*this.whole&&(o.fillStyle=ge("--faint"),o.fillRect(n*this.from/this.whole,s-2,Math.max(n*(this.to-this.from)/this.whole,8),2)),e.isLive){let u=this.xOf(e.end);o.globalAlpha=.6,o.fillStyle=ge("--panel"),o.fillRect(u,0,n-u,is+Ms),o.globalAlpha=1}}drawTimes(t,e){let n=this.to-this.from,s=xa(n,e/90);t.font="11px system-ui, sans-serif",t.textAlign="center";let{clock:r}=this.session;for(let o of va(this.from,this.to,s,r)){let a=this.xOf(o),l=r===void 0?Ke(o,s):ba(o,s,r),c=t.measureText(l).width/2;t.fillStyle=ge("--line"),t.fillRect(Math.round(a),is+Ms,1,4),t.fillStyle=ge("--faint"),t.fillText(l,Math.min(Math.max(a,c),e-c),is+Ms+13)}}drawAwards(t,e,n,s){let r=new Float32Array(Math.ceil(s/3)),o=e.column("change.time"),a=e.column("change.kind"),l=e.header.changeKinds.indexOf("awarded");for(let h=0;h<o.length;h++){let u=this.xOf(o[h]*e.header.tick)/3;a[h]===l&&u>=0&&u<r.length&&r[Math.floor(u)]++}let c=Math.max(...r,3);t.fillStyle=t.strokeStyle=ge(n===0?"--accent":"--pink"),t.globalAlpha=n===0?.55:1,t.beginPath(),r.forEach((h,u)=>{let d=is+Ms-Math.sqrt(h/c)*(Ms-2);n===0?t.fillRect(3*u,d,2,is+Ms-d):t.lineTo(3*u+1,d)}),t.stroke(),t.globalAlpha=1}drawMarks(t,e){let n="";for(let{time:s,kind:r}of ns(e)){let o=this.xOf(s),a=r+Math.round(o);o<-5||o>this.width+5||a===n||(n=a,t.fillStyle=ge(nS[r]??"--orange"),t.beginPath(),r==="crash"?(t.moveTo(o-4.5,2),t.lineTo(o+4.5,2),t.lineTo(o,11)):r==="recovery"?(t.moveTo(o-4,11),t.lineTo(o+4,11),t.lineTo(o,3)):t.rect(o-1,4,2,7),t.fill())}}};function iS(i,t,e,n){let s=i.column(t),r=e/i.header.tick,o=Qe(s,0,s.length,r+.5*n)+(n>0?1:0);return o<0||o>=s.length?null:i.seconds(s[o])}var sS={running:"running",completed:"completed",failed:"failed",interrupted:"interrupted"};function rS({state:i,shortfall:t}){return i==="completed"&&t!==""?{kind:"short",text:t}:{kind:i,text:sS[i]}}function a0(i){let t=document.getElementById("runs"),e=i.runs[0]?.header.run.name;document.title=e===void 0?"TaskSwarm":`${e} - TaskSwarm`,document.getElementById("title").textContent=e??"TaskSwarm",t.replaceChildren(...i.runs.map(({header:n},s)=>{let{run:r}=n,o=document.createElement("span");o.className="run";let a=document.createElement("span"),l=rS(r);a.className=`state ${l.kind}`,a.textContent=l.text,a.title=[r.endReason,...r.undone.map(({reason:d,count:f})=>`${f} ${d}`)].join(`
`);let c=r.fork===null?"":` \xB7 fork of ${r.fork.parent} at ${Ke(r.fork.at,1,i.clock)}`,h=document.createElement("span");h.className="facts",h.textContent=`${r.strategy} \xB7 seed ${r.seed}${c}`;let u=(r.fork?.changes??[]).map(({path:d,before:f,after:p})=>`${d}: ${f??"none"} \u2192 ${p??"none"}`);if(h.title=[`Run ${r.id}`,r.reproduce,...u].join(`
`),o.append(a,h),i.runs.length>1){let d=document.createElement("b");d.textContent="AB"[s],o.prepend(d);let f=document.createElement("button");f.type="button",f.className="icon small",f.ariaLabel=f.title=`Close run ${"AB"[s]}`,f.innerHTML='<svg><use href="#icon-close"/></svg>',f.addEventListener("click",()=>i.open(i.wanted.filter((p,y)=>y!==s))),o.append(f)}return o}))}var _i={LEFT:0,MIDDLE:1,RIGHT:2,ROTATE:0,DOLLY:1,PAN:2},Ai={ROTATE:0,PAN:1,DOLLY_PAN:2,DOLLY_ROTATE:3},F0=0,Df=1,B0=2;var hl=1,z0=2,Ho=3,or=0,Kn=1,jn=2,Cr=0,Wo=1,Nf=2,Uf=3,kf=4,Dh=5;var Rr=100,G0=101,V0=102,H0=103,W0=104,X0=200,Nh=201,$0=202,q0=203,Of=204,ul=205,Y0=206,Z0=207,K0=208,J0=209,j0=210,Q0=211,t_=212,e_=213,n_=214,jc=0,Qc=1,th=2,Lo=3,eh=4,nh=5,ih=6,sh=7,Ff=0,i_=1,s_=2,as=0,Bf=1,zf=2,Gf=3,Vf=4,Hf=5,Wf=6,Xf=7;var $f=300,Pr=301,Xo=302,Uh=303,kh=304,rh=1e3,rs=1001,oh=1002,Dn=1003,r_=1004;var dl=1005;var hn=1006,$o=1007;var Us=1008;var yi=1009,qf=1010,Yf=1011,qo=1012,Oh=1013,Vi=1014,Hi=1015,Wi=1016,Fh=1017,Bh=1018,Ir=1020,Zf=35902,Kf=35899,Jf=1021,jf=1022,Xi=1023,Is=1026,ks=1027,fl=1028,zh=1029,ar=1030,Gh=1031;var Vh=1033,pl=33776,ml=33777,gl=33778,_l=33779,Hh=35840,Wh=35841,Xh=35842,$h=35843,qh=36196,Yh=37492,Zh=37496,Kh=37488,Jh=37489,yl=37490,jh=37491,Qh=37808,tu=37809,eu=37810,nu=37811,iu=37812,su=37813,ru=37814,ou=37815,au=37816,lu=37817,cu=37818,hu=37819,uu=37820,du=37821,fu=36492,pu=36494,mu=36495,gu=36283,_u=36284,xl=36285,yu=36286;var Da=2300,ah=2301,Kc=2302,Sf=2303,Mf=2400,wf=2401,Tf=2402;var o_=3200;var Qf=0,a_=1,xi="",hi="srgb",Na="srgb-linear",Ua="linear",ke="srgb";var Jc=7680;var l_=519,c_=512,h_=513,u_=514,tp=515,d_=516,f_=517,ep=518,np=519,p_=35044,ip=35048;var vl="300 es",Ei=2e3,ka=2001;function oS(i){for(let t=i.length-1;t>=0;--t)if(i[t]>=65535)return!0;return!1}function aS(i){return ArrayBuffer.isView(i)&&!(i instanceof DataView)}function Oa(i){return document.createElementNS("http://www.w3.org/1999/xhtml",i)}function m_(){let i=Oa("canvas");return i.style.display="block",i}var l0={},Do=null;function sp(...i){let t="THREE."+i.shift();Do?Do("log",t,...i):console.log(t,...i)}function g_(i){let t=i[0];if(typeof t=="string"&&t.startsWith("TSL:")){let e=i[1];e&&e.isStackTrace?i[0]+=" "+e.getLocation():i[1]='Stack trace not available. Enable "THREE.Node.captureStackTrace" to capture stack traces.'}return i}function ee(...i){i=g_(i);let t="THREE."+i.shift();if(Do)Do("warn",t,...i);else{let e=i[0];e&&e.isStackTrace?console.warn(e.getError(t)):console.warn(t,...i)}}function le(...i){i=g_(i);let t="THREE."+i.shift();if(Do)Do("error",t,...i);else{let e=i[0];e&&e.isStackTrace?console.error(e.getError(t)):console.error(t,...i)}}function Ra(...i){let t=i.join(" ");t in l0||(l0[t]=!0,ee(...i))}function __(i,t,e){return new Promise(function(n,s){function r(){switch(i.clientWaitSync(t,i.SYNC_FLUSH_COMMANDS_BIT,0)){case i.WAIT_FAILED:s();break;case i.TIMEOUT_EXPIRED:setTimeout(r,e);break;default:n()}}setTimeout(r,e)})}var y_={[jc]:jc,[th]:ih,[eh]:eh,[Lo]:nh,[Qc]:Qc,[ih]:th,[sh]:sh,[nh]:Lo},zi=class{addEventListener(t,e){this._listeners===void 0&&(this._listeners={});let n=this._listeners;n[t]===void 0&&(n[t]=[]),n[t].indexOf(e)===-1&&n[t].push(e)}hasEventListener(t,e){let n=this._listeners;return n===void 0?!1:n[t]!==void 0&&n[t].indexOf(e)!==-1}removeEventListener(t,e){let n=this._listeners;if(n===void 0)return;let s=n[t];if(s!==void 0){let r=s.indexOf(e);r!==-1&&s.splice(r,1)}}dispatchEvent(t){let e=this._listeners;if(e===void 0)return;let n=e[t.type];if(n!==void 0){t.target=this;let s=n.slice(0);for(let r=0,o=s.length;r<o;r++)s[r].call(this,t);t.target=null}}},Fn=["00","01","02","03","04","05","06","07","08","09","0a","0b","0c","0d","0e","0f","10","11","12","13","14","15","16","17","18","19","1a","1b","1c","1d","1e","1f","20","21","22","23","24","25","26","27","28","29","2a","2b","2c","2d","2e","2f","30","31","32","33","34","35","36","37","38","39","3a","3b","3c","3d","3e","3f","40","41","42","43","44","45","46","47","48","49","4a","4b","4c","4d","4e","4f","50","51","52","53","54","55","56","57","58","59","5a","5b","5c","5d","5e","5f","60","61","62","63","64","65","66","67","68","69","6a","6b","6c","6d","6e","6f","70","71","72","73","74","75","76","77","78","79","7a","7b","7c","7d","7e","7f","80","81","82","83","84","85","86","87","88","89","8a","8b","8c","8d","8e","8f","90","91","92","93","94","95","96","97","98","99","9a","9b","9c","9d","9e","9f","a0","a1","a2","a3","a4","a5","a6","a7","a8","a9","aa","ab","ac","ad","ae","af","b0","b1","b2","b3","b4","b5","b6","b7","b8","b9","ba","bb","bc","bd","be","bf","c0","c1","c2","c3","c4","c5","c6","c7","c8","c9","ca","cb","cc","cd","ce","cf","d0","d1","d2","d3","d4","d5","d6","d7","d8","d9","da","db","dc","dd","de","df","e0","e1","e2","e3","e4","e5","e6","e7","e8","e9","ea","eb","ec","ed","ee","ef","f0","f1","f2","f3","f4","f5","f6","f7","f8","f9","fa","fb","fc","fd","fe","ff"],c0=1234567,Po=Math.PI/180,No=180/Math.PI;function Lr(){let i=Math.random()*4294967295|0,t=Math.random()*4294967295|0,e=Math.random()*4294967295|0,n=Math.random()*4294967295|0;return(Fn[i&255]+Fn[i>>8&255]+Fn[i>>16&255]+Fn[i>>24&255]+"-"+Fn[t&255]+Fn[t>>8&255]+"-"+Fn[t>>16&15|64]+Fn[t>>24&255]+"-"+Fn[e&63|128]+Fn[e>>8&255]+"-"+Fn[e>>16&255]+Fn[e>>24&255]+Fn[n&255]+Fn[n>>8&255]+Fn[n>>16&255]+Fn[n>>24&255]).toLowerCase()}function xe(i,t,e){return Math.max(t,Math.min(e,i))}function rp(i,t){return(i%t+t)%t}function lS(i,t,e,n,s){return n+(i-t)*(s-n)/(e-t)}function cS(i,t,e){return i!==t?(e-i)/(t-i):0}function Pa(i,t,e){return(1-e)*i+e*t}function hS(i,t,e,n){return Pa(i,t,1-Math.exp(-e*n))}function uS(i,t=1){return t-Math.abs(rp(i,t*2)-t)}function dS(i,t,e){return i<=t?0:i>=e?1:(i=(i-t)/(e-t),i*i*(3-2*i))}function fS(i,t,e){return i<=t?0:i>=e?1:(i=(i-t)/(e-t),i*i*i*(i*(i*6-15)+10))}function pS(i,t){return i+Math.floor(Math.random()*(t-i+1))}function mS(i,t){return i+Math.random()*(t-i)}function gS(i){return i*(.5-Math.random())}function _S(i){i!==void 0&&(c0=i);let t=c0+=1831565813;return t=Math.imul(t^t>>>15,t|1),t^=t+Math.imul(t^t>>>7,t|61),((t^t>>>14)>>>0)/4294967296}function yS(i){return i*Po}function xS(i){return i*No}function vS(i){return i>0&&Number.isInteger(i)&&2**Math.round(Math.log2(i))===i}function bS(i){return Math.pow(2,Math.ceil(Math.log(i)/Math.LN2))}function op(i){return Math.pow(2,Math.floor(Math.log(i)/Math.LN2))}function SS(i,t,e,n,s){let r=Math.cos,o=Math.sin,a=r(e/2),l=o(e/2),c=r((t+n)/2),h=o((t+n)/2),u=r((t-n)/2),d=o((t-n)/2),f=r((n-t)/2),p=o((n-t)/2);switch(s){case"XYX":i.set(a*h,l*u,l*d,a*c);break;case"YZY":i.set(l*d,a*h,l*u,a*c);break;case"ZXZ":i.set(l*u,l*d,a*h,a*c);break;case"XZX":i.set(a*h,l*p,l*f,a*c);break;case"YXY":i.set(l*f,a*h,l*p,a*c);break;case"ZYZ":i.set(l*p,l*f,a*h,a*c);break;default:ee("MathUtils: .setQuaternionFromProperEuler() encountered an unknown order: "+s)}}function ap(i){switch(i.constructor){case Uint32Array:return 4294967295;case Uint16Array:return 65535;case Uint8Array:case Uint8ClampedArray:return 255;case Int32Array:return 2147483647;case Int16Array:return 32767;case Int8Array:return 127;default:return}}function x_(i,t){if(t.constructor===Float32Array)return i;let e=ap(t);if(e===void 0)throw new Error("THREE.MathUtils: Invalid component type.");return Math.max(i/e,-1)}function v_(i,t){if(t.constructor===Float32Array)return i;let e=ap(t);if(e===void 0)throw new Error("THREE.MathUtils: Invalid component type.");return Math.round(i*e)}var xu={DEG2RAD:Po,RAD2DEG:No,generateUUID:Lr,clamp:xe,euclideanModulo:rp,mapLinear:lS,inverseLerp:cS,lerp:Pa,damp:hS,pingpong:uS,smoothstep:dS,smootherstep:fS,randInt:pS,randFloat:mS,randFloatSpread:gS,seededRandom:_S,degToRad:yS,radToDeg:xS,isPowerOfTwo:vS,ceilPowerOfTwo:bS,floorPowerOfTwo:op,setQuaternionFromProperEuler:SS,normalize:v_,denormalize:x_},gt=class{static{this.prototype.isVector2=!0}constructor(t=0,e=0){this.x=t,this.y=e}get width(){return this.x}set width(t){this.x=t}get height(){return this.y}set height(t){this.y=t}set(t,e){return this.x=t,this.y=e,this}setScalar(t){return this.x=t,this.y=t,this}setX(t){return this.x=t,this}setY(t){return this.y=t,this}setComponent(t,e){switch(t){case 0:this.x=e;break;case 1:this.y=e;break;default:throw new Error("THREE.Vector2: index is out of range: "+t)}return this}getComponent(t){switch(t){case 0:return this.x;case 1:return this.y;default:throw new Error("THREE.Vector2: index is out of range: "+t)}}clone(){return new this.constructor(this.x,this.y)}copy(t){return this.x=t.x,this.y=t.y,this}add(t){return this.x+=t.x,this.y+=t.y,this}addScalar(t){return this.x+=t,this.y+=t,this}addVectors(t,e){return this.x=t.x+e.x,this.y=t.y+e.y,this}addScaledVector(t,e){return this.x+=t.x*e,this.y+=t.y*e,this}sub(t){return this.x-=t.x,this.y-=t.y,this}subScalar(t){return this.x-=t,this.y-=t,this}subVectors(t,e){return this.x=t.x-e.x,this.y=t.y-e.y,this}multiply(t){return this.x*=t.x,this.y*=t.y,this}multiplyScalar(t){return this.x*=t,this.y*=t,this}divide(t){return this.x/=t.x,this.y/=t.y,this}divideScalar(t){return this.multiplyScalar(1/t)}applyMatrix3(t){let e=this.x,n=this.y,s=t.elements;return this.x=s[0]*e+s[3]*n+s[6],this.y=s[1]*e+s[4]*n+s[7],this}min(t){return this.x=Math.min(this.x,t.x),this.y=Math.min(this.y,t.y),this}max(t){return this.x=Math.max(this.x,t.x),this.y=Math.max(this.y,t.y),this}clamp(t,e){return this.x=xe(this.x,t.x,e.x),this.y=xe(this.y,t.y,e.y),this}clampScalar(t,e){return this.x=xe(this.x,t,e),this.y=xe(this.y,t,e),this}clampLength(t,e){let n=this.length();return this.divideScalar(n||1).multiplyScalar(xe(n,t,e))}floor(){return this.x=Math.floor(this.x),this.y=Math.floor(this.y),this}ceil(){return this.x=Math.ceil(this.x),this.y=Math.ceil(this.y),this}round(){return this.x=Math.round(this.x),this.y=Math.round(this.y),this}roundToZero(){return this.x=Math.trunc(this.x),this.y=Math.trunc(this.y),this}negate(){return this.x=-this.x,this.y=-this.y,this}dot(t){return this.x*t.x+this.y*t.y}cross(t){return this.x*t.y-this.y*t.x}lengthSq(){return this.x*this.x+this.y*this.y}length(){return Math.sqrt(this.x*this.x+this.y*this.y)}manhattanLength(){return Math.abs(this.x)+Math.abs(this.y)}normalize(){return this.divideScalar(this.length()||1)}angle(){return Math.atan2(-this.y,-this.x)+Math.PI}angleTo(t){let e=Math.sqrt(this.lengthSq()*t.lengthSq());if(e===0)return Math.PI/2;let n=this.dot(t)/e;return Math.acos(xe(n,-1,1))}distanceTo(t){return Math.sqrt(this.distanceToSquared(t))}distanceToSquared(t){let e=this.x-t.x,n=this.y-t.y;return e*e+n*n}manhattanDistanceTo(t){return Math.abs(this.x-t.x)+Math.abs(this.y-t.y)}setLength(t){return this.normalize().multiplyScalar(t)}lerp(t,e){return this.x+=(t.x-this.x)*e,this.y+=(t.y-this.y)*e,this}lerpVectors(t,e,n){return this.x=t.x+(e.x-t.x)*n,this.y=t.y+(e.y-t.y)*n,this}equals(t){return t.x===this.x&&t.y===this.y}fromArray(t,e=0){return this.x=t[e],this.y=t[e+1],this}toArray(t=[],e=0){return t[e]=this.x,t[e+1]=this.y,t}fromBufferAttribute(t,e){return this.x=t.getX(e),this.y=t.getY(e),this}rotateAround(t,e){let n=Math.cos(e),s=Math.sin(e),r=this.x-t.x,o=this.y-t.y;return this.x=r*n-o*s+t.x,this.y=r*s+o*n+t.y,this}random(){return this.x=Math.random(),this.y=Math.random(),this}*[Symbol.iterator](){yield this.x,yield this.y}},di=class{constructor(t=0,e=0,n=0,s=1){this.isQuaternion=!0,this._x=t,this._y=e,this._z=n,this._w=s}static slerpFlat(t,e,n,s,r,o,a){let l=n[s+0],c=n[s+1],h=n[s+2],u=n[s+3],d=r[o+0],f=r[o+1],p=r[o+2],y=r[o+3];if(u!==y||l!==d||c!==f||h!==p){let m=l*d+c*f+h*p+u*y;m<0&&(d=-d,f=-f,p=-p,y=-y,m=-m);let g=1-a;if(m<.9995){let v=Math.acos(m),E=Math.sin(v);g=Math.sin(g*v)/E,a=Math.sin(a*v)/E,l=l*g+d*a,c=c*g+f*a,h=h*g+p*a,u=u*g+y*a}else{l=l*g+d*a,c=c*g+f*a,h=h*g+p*a,u=u*g+y*a;let v=1/Math.sqrt(l*l+c*c+h*h+u*u);l*=v,c*=v,h*=v,u*=v}}t[e]=l,t[e+1]=c,t[e+2]=h,t[e+3]=u}static multiplyQuaternionsFlat(t,e,n,s,r,o){let a=n[s],l=n[s+1],c=n[s+2],h=n[s+3],u=r[o],d=r[o+1],f=r[o+2],p=r[o+3];return t[e]=a*p+h*u+l*f-c*d,t[e+1]=l*p+h*d+c*u-a*f,t[e+2]=c*p+h*f+a*d-l*u,t[e+3]=h*p-a*u-l*d-c*f,t}get x(){return this._x}set x(t){this._x=t,this._onChangeCallback()}get y(){return this._y}set y(t){this._y=t,this._onChangeCallback()}get z(){return this._z}set z(t){this._z=t,this._onChangeCallback()}get w(){return this._w}set w(t){this._w=t,this._onChangeCallback()}set(t,e,n,s){return this._x=t,this._y=e,this._z=n,this._w=s,this._onChangeCallback(),this}clone(){return new this.constructor(this._x,this._y,this._z,this._w)}copy(t){return this._x=t.x,this._y=t.y,this._z=t.z,this._w=t.w,this._onChangeCallback(),this}setFromEuler(t,e=!0){let n=t._x,s=t._y,r=t._z,o=t._order,a=Math.cos,l=Math.sin,c=a(n/2),h=a(s/2),u=a(r/2),d=l(n/2),f=l(s/2),p=l(r/2);switch(o){case"XYZ":this._x=d*h*u+c*f*p,this._y=c*f*u-d*h*p,this._z=c*h*p+d*f*u,this._w=c*h*u-d*f*p;break;case"YXZ":this._x=d*h*u+c*f*p,this._y=c*f*u-d*h*p,this._z=c*h*p-d*f*u,this._w=c*h*u+d*f*p;break;case"ZXY":this._x=d*h*u-c*f*p,this._y=c*f*u+d*h*p,this._z=c*h*p+d*f*u,this._w=c*h*u-d*f*p;break;case"ZYX":this._x=d*h*u-c*f*p,this._y=c*f*u+d*h*p,this._z=c*h*p-d*f*u,this._w=c*h*u+d*f*p;break;case"YZX":this._x=d*h*u+c*f*p,this._y=c*f*u+d*h*p,this._z=c*h*p-d*f*u,this._w=c*h*u-d*f*p;break;case"XZY":this._x=d*h*u-c*f*p,this._y=c*f*u-d*h*p,this._z=c*h*p+d*f*u,this._w=c*h*u+d*f*p;break;default:ee("Quaternion: .setFromEuler() encountered an unknown order: "+o)}return e===!0&&this._onChangeCallback(),this}setFromAxisAngle(t,e){let n=e/2,s=Math.sin(n);return this._x=t.x*s,this._y=t.y*s,this._z=t.z*s,this._w=Math.cos(n),this._onChangeCallback(),this}setFromRotationMatrix(t){let e=t.elements,n=e[0],s=e[4],r=e[8],o=e[1],a=e[5],l=e[9],c=e[2],h=e[6],u=e[10],d=n+a+u;if(d>0){let f=.5/Math.sqrt(d+1);this._w=.25/f,this._x=(h-l)*f,this._y=(r-c)*f,this._z=(o-s)*f}else if(n>a&&n>u){let f=2*Math.sqrt(1+n-a-u);this._w=(h-l)/f,this._x=.25*f,this._y=(s+o)/f,this._z=(r+c)/f}else if(a>u){let f=2*Math.sqrt(1+a-n-u);this._w=(r-c)/f,this._x=(s+o)/f,this._y=.25*f,this._z=(l+h)/f}else{let f=2*Math.sqrt(1+u-n-a);this._w=(o-s)/f,this._x=(r+c)/f,this._y=(l+h)/f,this._z=.25*f}return this._onChangeCallback(),this}setFromUnitVectors(t,e){let n=t.dot(e)+1;return n<1e-8?(n=0,Math.abs(t.x)>Math.abs(t.z)?(this._x=-t.y,this._y=t.x,this._z=0,this._w=n):(this._x=0,this._y=-t.z,this._z=t.y,this._w=n)):(this._x=t.y*e.z-t.z*e.y,this._y=t.z*e.x-t.x*e.z,this._z=t.x*e.y-t.y*e.x,this._w=n),this.normalize()}angleTo(t){return 2*Math.acos(Math.abs(xe(this.dot(t),-1,1)))}rotateTowards(t,e){let n=this.angleTo(t);if(n===0)return this;let s=Math.min(1,e/n);return this.slerp(t,s),this}identity(){return this.set(0,0,0,1)}invert(){return this.conjugate()}conjugate(){return this._x*=-1,this._y*=-1,this._z*=-1,this._onChangeCallback(),this}dot(t){return this._x*t._x+this._y*t._y+this._z*t._z+this._w*t._w}lengthSq(){return this._x*this._x+this._y*this._y+this._z*this._z+this._w*this._w}length(){return Math.sqrt(this._x*this._x+this._y*this._y+this._z*this._z+this._w*this._w)}normalize(){let t=this.length();return t===0?(this._x=0,this._y=0,this._z=0,this._w=1):(t=1/t,this._x=this._x*t,this._y=this._y*t,this._z=this._z*t,this._w=this._w*t),this._onChangeCallback(),this}multiply(t){return this.multiplyQuaternions(this,t)}premultiply(t){return this.multiplyQuaternions(t,this)}multiplyQuaternions(t,e){let n=t._x,s=t._y,r=t._z,o=t._w,a=e._x,l=e._y,c=e._z,h=e._w;return this._x=n*h+o*a+s*c-r*l,this._y=s*h+o*l+r*a-n*c,this._z=r*h+o*c+n*l-s*a,this._w=o*h-n*a-s*l-r*c,this._onChangeCallback(),this}slerp(t,e){let n=t._x,s=t._y,r=t._z,o=t._w,a=this.dot(t);a<0&&(n=-n,s=-s,r=-r,o=-o,a=-a);let l=1-e;if(a<.9995){let c=Math.acos(a),h=Math.sin(c);l=Math.sin(l*c)/h,e=Math.sin(e*c)/h,this._x=this._x*l+n*e,this._y=this._y*l+s*e,this._z=this._z*l+r*e,this._w=this._w*l+o*e,this._onChangeCallback()}else this._x=this._x*l+n*e,this._y=this._y*l+s*e,this._z=this._z*l+r*e,this._w=this._w*l+o*e,this.normalize();return this}slerpQuaternions(t,e,n){return this.copy(t).slerp(e,n)}random(){let t=2*Math.PI*Math.random(),e=2*Math.PI*Math.random(),n=Math.random(),s=Math.sqrt(1-n),r=Math.sqrt(n);return this.set(s*Math.sin(t),s*Math.cos(t),r*Math.sin(e),r*Math.cos(e))}equals(t){return t._x===this._x&&t._y===this._y&&t._z===this._z&&t._w===this._w}fromArray(t,e=0){return this._x=t[e],this._y=t[e+1],this._z=t[e+2],this._w=t[e+3],this._onChangeCallback(),this}toArray(t=[],e=0){return t[e]=this._x,t[e+1]=this._y,t[e+2]=this._z,t[e+3]=this._w,t}fromBufferAttribute(t,e){return this._x=t.getX(e),this._y=t.getY(e),this._z=t.getZ(e),this._w=t.getW(e),this._onChangeCallback(),this}toJSON(){return this.toArray()}_onChange(t){return this._onChangeCallback=t,this}_onChangeCallback(){}*[Symbol.iterator](){yield this._x,yield this._y,yield this._z,yield this._w}},B=class{static{this.prototype.isVector3=!0}constructor(t=0,e=0,n=0){this.x=t,this.y=e,this.z=n}set(t,e,n){return n===void 0&&(n=this.z),this.x=t,this.y=e,this.z=n,this}setScalar(t){return this.x=t,this.y=t,this.z=t,this}setX(t){return this.x=t,this}setY(t){return this.y=t,this}setZ(t){return this.z=t,this}setComponent(t,e){switch(t){case 0:this.x=e;break;case 1:this.y=e;break;case 2:this.z=e;break;default:throw new Error("THREE.Vector3: index is out of range: "+t)}return this}getComponent(t){switch(t){case 0:return this.x;case 1:return this.y;case 2:return this.z;default:throw new Error("THREE.Vector3: index is out of range: "+t)}}clone(){return new this.constructor(this.x,this.y,this.z)}copy(t){return this.x=t.x,this.y=t.y,this.z=t.z,this}add(t){return this.x+=t.x,this.y+=t.y,this.z+=t.z,this}addScalar(t){return this.x+=t,this.y+=t,this.z+=t,this}addVectors(t,e){return this.x=t.x+e.x,this.y=t.y+e.y,this.z=t.z+e.z,this}addScaledVector(t,e){return this.x+=t.x*e,this.y+=t.y*e,this.z+=t.z*e,this}sub(t){return this.x-=t.x,this.y-=t.y,this.z-=t.z,this}subScalar(t){return this.x-=t,this.y-=t,this.z-=t,this}subVectors(t,e){return this.x=t.x-e.x,this.y=t.y-e.y,this.z=t.z-e.z,this}multiply(t){return this.x*=t.x,this.y*=t.y,this.z*=t.z,this}multiplyScalar(t){return this.x*=t,this.y*=t,this.z*=t,this}multiplyVectors(t,e){return this.x=t.x*e.x,this.y=t.y*e.y,this.z=t.z*e.z,this}applyEuler(t){return this.applyQuaternion(h0.setFromEuler(t))}applyAxisAngle(t,e){return this.applyQuaternion(h0.setFromAxisAngle(t,e))}applyMatrix3(t){let e=this.x,n=this.y,s=this.z,r=t.elements;return this.x=r[0]*e+r[3]*n+r[6]*s,this.y=r[1]*e+r[4]*n+r[7]*s,this.z=r[2]*e+r[5]*n+r[8]*s,this}applyNormalMatrix(t){return this.applyMatrix3(t).normalize()}applyMatrix4(t){let e=this.x,n=this.y,s=this.z,r=t.elements,o=1/(r[3]*e+r[7]*n+r[11]*s+r[15]);return this.x=(r[0]*e+r[4]*n+r[8]*s+r[12])*o,this.y=(r[1]*e+r[5]*n+r[9]*s+r[13])*o,this.z=(r[2]*e+r[6]*n+r[10]*s+r[14])*o,this}applyQuaternion(t){let e=this.x,n=this.y,s=this.z,r=t.x,o=t.y,a=t.z,l=t.w,c=2*(o*s-a*n),h=2*(a*e-r*s),u=2*(r*n-o*e);return this.x=e+l*c+o*u-a*h,this.y=n+l*h+a*c-r*u,this.z=s+l*u+r*h-o*c,this}project(t){return this.applyMatrix4(t.matrixWorldInverse).applyMatrix4(t.projectionMatrix)}unproject(t){return this.applyMatrix4(t.projectionMatrixInverse).applyMatrix4(t.matrixWorld)}transformDirection(t){let e=this.x,n=this.y,s=this.z,r=t.elements;return this.x=r[0]*e+r[4]*n+r[8]*s,this.y=r[1]*e+r[5]*n+r[9]*s,this.z=r[2]*e+r[6]*n+r[10]*s,this.normalize()}divide(t){return this.x/=t.x,this.y/=t.y,this.z/=t.z,this}divideScalar(t){return this.multiplyScalar(1/t)}min(t){return this.x=Math.min(this.x,t.x),this.y=Math.min(this.y,t.y),this.z=Math.min(this.z,t.z),this}max(t){return this.x=Math.max(this.x,t.x),this.y=Math.max(this.y,t.y),this.z=Math.max(this.z,t.z),this}clamp(t,e){return this.x=xe(this.x,t.x,e.x),this.y=xe(this.y,t.y,e.y),this.z=xe(this.z,t.z,e.z),this}clampScalar(t,e){return this.x=xe(this.x,t,e),this.y=xe(this.y,t,e),this.z=xe(this.z,t,e),this}clampLength(t,e){let n=this.length();return this.divideScalar(n||1).multiplyScalar(xe(n,t,e))}floor(){return this.x=Math.floor(this.x),this.y=Math.floor(this.y),this.z=Math.floor(this.z),this}ceil(){return this.x=Math.ceil(this.x),this.y=Math.ceil(this.y),this.z=Math.ceil(this.z),this}round(){return this.x=Math.round(this.x),this.y=Math.round(this.y),this.z=Math.round(this.z),this}roundToZero(){return this.x=Math.trunc(this.x),this.y=Math.trunc(this.y),this.z=Math.trunc(this.z),this}negate(){return this.x=-this.x,this.y=-this.y,this.z=-this.z,this}dot(t){return this.x*t.x+this.y*t.y+this.z*t.z}lengthSq(){return this.x*this.x+this.y*this.y+this.z*this.z}length(){return Math.sqrt(this.x*this.x+this.y*this.y+this.z*this.z)}manhattanLength(){return Math.abs(this.x)+Math.abs(this.y)+Math.abs(this.z)}normalize(){return this.divideScalar(this.length()||1)}setLength(t){return this.normalize().multiplyScalar(t)}lerp(t,e){return this.x+=(t.x-this.x)*e,this.y+=(t.y-this.y)*e,this.z+=(t.z-this.z)*e,this}lerpVectors(t,e,n){return this.x=t.x+(e.x-t.x)*n,this.y=t.y+(e.y-t.y)*n,this.z=t.z+(e.z-t.z)*n,this}cross(t){return this.crossVectors(this,t)}crossVectors(t,e){let n=t.x,s=t.y,r=t.z,o=e.x,a=e.y,l=e.z;return this.x=s*l-r*a,this.y=r*o-n*l,this.z=n*a-s*o,this}projectOnVector(t){let e=t.lengthSq();if(e===0)return this.set(0,0,0);let n=t.dot(this)/e;return this.copy(t).multiplyScalar(n)}projectOnPlane(t){return jd.copy(this).projectOnVector(t),this.sub(jd)}reflect(t){return this.sub(jd.copy(t).multiplyScalar(2*this.dot(t)))}angleTo(t){let e=Math.sqrt(this.lengthSq()*t.lengthSq());if(e===0)return Math.PI/2;let n=this.dot(t)/e;return Math.acos(xe(n,-1,1))}distanceTo(t){return Math.sqrt(this.distanceToSquared(t))}distanceToSquared(t){let e=this.x-t.x,n=this.y-t.y,s=this.z-t.z;return e*e+n*n+s*s}manhattanDistanceTo(t){return Math.abs(this.x-t.x)+Math.abs(this.y-t.y)+Math.abs(this.z-t.z)}setFromSpherical(t){return this.setFromSphericalCoords(t.radius,t.phi,t.theta)}setFromSphericalCoords(t,e,n){let s=Math.sin(e)*t;return this.x=s*Math.sin(n),this.y=Math.cos(e)*t,this.z=s*Math.cos(n),this}setFromCylindrical(t){return this.setFromCylindricalCoords(t.radius,t.theta,t.y)}setFromCylindricalCoords(t,e,n){return this.x=t*Math.sin(e),this.y=n,this.z=t*Math.cos(e),this}setFromMatrixPosition(t){let e=t.elements;return this.x=e[12],this.y=e[13],this.z=e[14],this}setFromMatrixScale(t){let e=this.setFromMatrixColumn(t,0).length(),n=this.setFromMatrixColumn(t,1).length(),s=this.setFromMatrixColumn(t,2).length();return this.x=e,this.y=n,this.z=s,this}setFromMatrixColumn(t,e){return this.fromArray(t.elements,e*4)}setFromMatrix3Column(t,e){return this.fromArray(t.elements,e*3)}setFromEuler(t){return this.x=t._x,this.y=t._y,this.z=t._z,this}setFromColor(t){return this.x=t.r,this.y=t.g,this.z=t.b,this}equals(t){return t.x===this.x&&t.y===this.y&&t.z===this.z}fromArray(t,e=0){return this.x=t[e],this.y=t[e+1],this.z=t[e+2],this}toArray(t=[],e=0){return t[e]=this.x,t[e+1]=this.y,t[e+2]=this.z,t}fromBufferAttribute(t,e){return this.x=t.getX(e),this.y=t.getY(e),this.z=t.getZ(e),this}random(){return this.x=Math.random(),this.y=Math.random(),this.z=Math.random(),this}randomDirection(){let t=Math.random()*Math.PI*2,e=Math.random()*2-1,n=Math.sqrt(1-e*e);return this.x=n*Math.cos(t),this.y=e,this.z=n*Math.sin(t),this}*[Symbol.iterator](){yield this.x,yield this.y,yield this.z}},jd=new B,h0=new di,de=class{static{this.prototype.isMatrix3=!0}constructor(t,e,n,s,r,o,a,l,c){this.elements=[1,0,0,0,1,0,0,0,1],t!==void 0&&this.set(t,e,n,s,r,o,a,l,c)}set(t,e,n,s,r,o,a,l,c){let h=this.elements;return h[0]=t,h[1]=s,h[2]=a,h[3]=e,h[4]=r,h[5]=l,h[6]=n,h[7]=o,h[8]=c,this}identity(){return this.set(1,0,0,0,1,0,0,0,1),this}copy(t){let e=this.elements,n=t.elements;return e[0]=n[0],e[1]=n[1],e[2]=n[2],e[3]=n[3],e[4]=n[4],e[5]=n[5],e[6]=n[6],e[7]=n[7],e[8]=n[8],this}extractBasis(t,e,n){return t.setFromMatrix3Column(this,0),e.setFromMatrix3Column(this,1),n.setFromMatrix3Column(this,2),this}setFromMatrix4(t){let e=t.elements;return this.set(e[0],e[4],e[8],e[1],e[5],e[9],e[2],e[6],e[10]),this}multiply(t){return this.multiplyMatrices(this,t)}premultiply(t){return this.multiplyMatrices(t,this)}multiplyMatrices(t,e){let n=t.elements,s=e.elements,r=this.elements,o=n[0],a=n[3],l=n[6],c=n[1],h=n[4],u=n[7],d=n[2],f=n[5],p=n[8],y=s[0],m=s[3],g=s[6],v=s[1],E=s[4],b=s[7],C=s[2],A=s[5],_=s[8];return r[0]=o*y+a*v+l*C,r[3]=o*m+a*E+l*A,r[6]=o*g+a*b+l*_,r[1]=c*y+h*v+u*C,r[4]=c*m+h*E+u*A,r[7]=c*g+h*b+u*_,r[2]=d*y+f*v+p*C,r[5]=d*m+f*E+p*A,r[8]=d*g+f*b+p*_,this}multiplyScalar(t){let e=this.elements;return e[0]*=t,e[3]*=t,e[6]*=t,e[1]*=t,e[4]*=t,e[7]*=t,e[2]*=t,e[5]*=t,e[8]*=t,this}determinant(){let t=this.elements,e=t[0],n=t[1],s=t[2],r=t[3],o=t[4],a=t[5],l=t[6],c=t[7],h=t[8];return e*o*h-e*a*c-n*r*h+n*a*l+s*r*c-s*o*l}invert(){let t=this.elements,e=t[0],n=t[1],s=t[2],r=t[3],o=t[4],a=t[5],l=t[6],c=t[7],h=t[8],u=h*o-a*c,d=a*l-h*r,f=c*r-o*l,p=e*u+n*d+s*f;if(p===0)return this.set(0,0,0,0,0,0,0,0,0);let y=1/p;return t[0]=u*y,t[1]=(s*c-h*n)*y,t[2]=(a*n-s*o)*y,t[3]=d*y,t[4]=(h*e-s*l)*y,t[5]=(s*r-a*e)*y,t[6]=f*y,t[7]=(n*l-c*e)*y,t[8]=(o*e-n*r)*y,this}transpose(){let t,e=this.elements;return t=e[1],e[1]=e[3],e[3]=t,t=e[2],e[2]=e[6],e[6]=t,t=e[5],e[5]=e[7],e[7]=t,this}getNormalMatrix(t){return this.setFromMatrix4(t).invert().transpose()}transposeIntoArray(t){let e=this.elements;return t[0]=e[0],t[1]=e[3],t[2]=e[6],t[3]=e[1],t[4]=e[4],t[5]=e[7],t[6]=e[2],t[7]=e[5],t[8]=e[8],this}setUvTransform(t,e,n,s,r,o,a){let l=Math.cos(r),c=Math.sin(r);return this.set(n*l,n*c,-n*(l*o+c*a)+o+t,-s*c,s*l,-s*(-c*o+l*a)+a+e,0,0,1),this}scale(t,e){return Ra("Matrix3: .scale() is deprecated. Use .makeScale() instead."),this.premultiply(Qd.makeScale(t,e)),this}rotate(t){return Ra("Matrix3: .rotate() is deprecated. Use .makeRotation() instead."),this.premultiply(Qd.makeRotation(-t)),this}translate(t,e){return Ra("Matrix3: .translate() is deprecated. Use .makeTranslation() instead."),this.premultiply(Qd.makeTranslation(t,e)),this}makeTranslation(t,e){return t.isVector2?this.set(1,0,t.x,0,1,t.y,0,0,1):this.set(1,0,t,0,1,e,0,0,1),this}makeRotation(t){let e=Math.cos(t),n=Math.sin(t);return this.set(e,-n,0,n,e,0,0,0,1),this}makeScale(t,e){return this.set(t,0,0,0,e,0,0,0,1),this}equals(t){let e=this.elements,n=t.elements;for(let s=0;s<9;s++)if(e[s]!==n[s])return!1;return!0}fromArray(t,e=0){for(let n=0;n<9;n++)this.elements[n]=t[n+e];return this}toArray(t=[],e=0){let n=this.elements;return t[e]=n[0],t[e+1]=n[1],t[e+2]=n[2],t[e+3]=n[3],t[e+4]=n[4],t[e+5]=n[5],t[e+6]=n[6],t[e+7]=n[7],t[e+8]=n[8],t}clone(){return new this.constructor().fromArray(this.elements)}},Qd=new de,u0=new de().set(.4123908,.3575843,.1804808,.212639,.7151687,.0721923,.0193308,.1191948,.9505322),d0=new de().set(3.2409699,-1.5373832,-.4986108,-.9692436,1.8759675,.0415551,.0556301,-.203977,1.0569715);function MS(){let i={enabled:!0,workingColorSpace:Na,spaces:{},convert:function(s,r,o){return this.enabled===!1||r===o||!r||!o||(this.spaces[r].transfer===ke&&(s.r=Ps(s.r),s.g=Ps(s.g),s.b=Ps(s.b)),this.spaces[r].primaries!==this.spaces[o].primaries&&(s.applyMatrix3(this.spaces[r].toXYZ),s.applyMatrix3(this.spaces[o].fromXYZ)),this.spaces[o].transfer===ke&&(s.r=Io(s.r),s.g=Io(s.g),s.b=Io(s.b))),s},workingToColorSpace:function(s,r){return this.convert(s,this.workingColorSpace,r)},colorSpaceToWorking:function(s,r){return this.convert(s,r,this.workingColorSpace)},getPrimaries:function(s){return this.spaces[s].primaries},getTransfer:function(s){return s===xi?Ua:this.spaces[s].transfer},getToneMappingMode:function(s){return this.spaces[s].outputColorSpaceConfig.toneMappingMode||"standard"},getLuminanceCoefficients:function(s,r=this.workingColorSpace){return s.fromArray(this.spaces[r].luminanceCoefficients)},define:function(s){Object.assign(this.spaces,s)},_getMatrix:function(s,r,o){return s.copy(this.spaces[o].fromXYZ).multiply(this.spaces[r].toXYZ)},_getDrawingBufferColorSpace:function(s){return this.spaces[s].outputColorSpaceConfig.drawingBufferColorSpace},_getUnpackColorSpace:function(s=this.workingColorSpace){return this.spaces[s].workingColorSpaceConfig.unpackColorSpace}},t=[.64,.33,.3,.6,.15,.06],e=[.2126,.7152,.0722],n=[.3127,.329];return i.define({[Na]:{primaries:t,whitePoint:n,transfer:Ua,toXYZ:u0,fromXYZ:d0,luminanceCoefficients:e,workingColorSpaceConfig:{unpackColorSpace:hi},outputColorSpaceConfig:{drawingBufferColorSpace:hi}},[hi]:{primaries:t,whitePoint:n,transfer:ke,toXYZ:u0,fromXYZ:d0,luminanceCoefficients:e,outputColorSpaceConfig:{drawingBufferColorSpace:hi}}}),i}var Me=MS();function Ps(i){return i<.04045?i*.0773993808:Math.pow(i*.9478672986+.0521327014,2.4)}function Io(i){return i<.0031308?i*12.92:1.055*Math.pow(i,.41666)-.055}var _o,lh=class{static getDataURL(t,e="image/png"){if(/^data:/i.test(t.src)||typeof HTMLCanvasElement>"u")return t.src;let n;if(t instanceof HTMLCanvasElement)n=t;else{_o===void 0&&(_o=Oa("canvas")),_o.width=t.width,_o.height=t.height;let s=_o.getContext("2d");t instanceof ImageData?s.putImageData(t,0,0):s.drawImage(t,0,0,t.width,t.height),n=_o}return n.toDataURL(e)}static sRGBToLinear(t){if(typeof HTMLImageElement<"u"&&t instanceof HTMLImageElement||typeof HTMLCanvasElement<"u"&&t instanceof HTMLCanvasElement||typeof ImageBitmap<"u"&&t instanceof ImageBitmap){let e=Oa("canvas");e.width=t.width,e.height=t.height;let n=e.getContext("2d");n.drawImage(t,0,0,t.width,t.height);let s=n.getImageData(0,0,t.width,t.height),r=s.data;for(let o=0;o<r.length;o++)r[o]=Ps(r[o]/255)*255;return n.putImageData(s,0,0),e}else if(t.data){let e=t.data.slice(0);for(let n=0;n<e.length;n++)e instanceof Uint8Array||e instanceof Uint8ClampedArray?e[n]=Math.floor(Ps(e[n]/255)*255):e[n]=Ps(e[n]);return{data:e,width:t.width,height:t.height}}else return ee("ImageUtils.sRGBToLinear(): Unsupported image type. No color space conversion applied."),t}},wS=0,Uo=class{constructor(t=null){this.isTextureSource=!0,Object.defineProperty(this,"id",{value:wS++}),this.uuid=Lr(),this.data=t,this.dataReady=!0,this.version=0}getSize(t){let e=this.data;return typeof HTMLVideoElement<"u"&&e instanceof HTMLVideoElement?t.set(e.videoWidth,e.videoHeight,0):typeof VideoFrame<"u"&&e instanceof VideoFrame?t.set(e.displayWidth,e.displayHeight,0):e!==null?t.set(e.width||0,e.height||0,e.depth||0):t.set(0,0,0),t}set needsUpdate(t){t===!0&&this.version++}toJSON(t){let e=t===void 0||typeof t=="string";if(!e&&t.images[this.uuid]!==void 0)return t.images[this.uuid];let n={uuid:this.uuid,url:""},s=this.data;if(s!==null){let r;if(Array.isArray(s)){r=[];for(let o=0,a=s.length;o<a;o++)s[o].isDataTexture?r.push(tf(s[o].image)):r.push(tf(s[o]))}else r=tf(s);n.url=r}return e||(t.images[this.uuid]=n),n}};function tf(i){return typeof HTMLImageElement<"u"&&i instanceof HTMLImageElement||typeof HTMLCanvasElement<"u"&&i instanceof HTMLCanvasElement||typeof ImageBitmap<"u"&&i instanceof ImageBitmap?lh.getDataURL(i):i.data?{data:Array.from(i.data),width:i.width,height:i.height,type:i.data.constructor.name}:(ee("Texture: Unable to serialize Texture."),{})}var TS=0,ef=new B,Zn=class i extends zi{constructor(t=i.DEFAULT_IMAGE,e=i.DEFAULT_MAPPING,n=rs,s=rs,r=hn,o=Us,a=Xi,l=yi,c=i.DEFAULT_ANISOTROPY,h=xi){super(),this.isTexture=!0,Object.defineProperty(this,"id",{value:TS++}),this.uuid=Lr(),this.name="",this.source=new Uo(t),this.mipmaps=[],this.mapping=e,this.channel=0,this.wrapS=n,this.wrapT=s,this.magFilter=r,this.minFilter=o,this.anisotropy=c,this.format=a,this.internalFormat=null,this.type=l,this.offset=new gt(0,0),this.repeat=new gt(1,1),this.center=new gt(0,0),this.rotation=0,this.matrixAutoUpdate=!0,this.matrix=new de,this.generateMipmaps=!0,this.mipmapsAutoUpdate=!0,this.premultiplyAlpha=!1,this.flipY=!0,this.unpackAlignment=4,this.colorSpace=h,this.userData={},this.updateRanges=[],this.version=0,this.onUpdate=null,this.renderTarget=null,this.isRenderTargetTexture=!1,this.isArrayTexture=!!(t&&t.depth&&t.depth>1),this.pmremVersion=0,this.isPMREMTexture=!1,this.normalized=!1}get width(){return this.source.getSize(ef).x}get height(){return this.source.getSize(ef).y}get depth(){return this.source.getSize(ef).z}get image(){return this.source.data}set image(t){this.source.data=t}updateMatrix(){this.matrix.setUvTransform(this.offset.x,this.offset.y,this.repeat.x,this.repeat.y,this.rotation,this.center.x,this.center.y)}addUpdateRange(t,e){this.updateRanges.push({start:t,count:e})}clearUpdateRanges(){this.updateRanges.length=0}clone(){return new this.constructor().copy(this)}copy(t){return this.name=t.name,this.source=t.source,this.mipmaps=t.mipmaps.slice(0),this.mapping=t.mapping,this.channel=t.channel,this.wrapS=t.wrapS,this.wrapT=t.wrapT,this.magFilter=t.magFilter,this.minFilter=t.minFilter,this.anisotropy=t.anisotropy,this.format=t.format,this.internalFormat=t.internalFormat,this.type=t.type,this.normalized=t.normalized,this.offset.copy(t.offset),this.repeat.copy(t.repeat),this.center.copy(t.center),this.rotation=t.rotation,this.matrixAutoUpdate=t.matrixAutoUpdate,this.matrix.copy(t.matrix),this.generateMipmaps=t.generateMipmaps,this.mipmapsAutoUpdate=t.mipmapsAutoUpdate,this.premultiplyAlpha=t.premultiplyAlpha,this.flipY=t.flipY,this.unpackAlignment=t.unpackAlignment,this.colorSpace=t.colorSpace,this.renderTarget=t.renderTarget,this.isRenderTargetTexture=t.isRenderTargetTexture,this.isPMREMTexture=t.isPMREMTexture,this.isArrayTexture=t.isArrayTexture,this.userData=JSON.parse(JSON.stringify(t.userData)),this.needsUpdate=!0,this}setValues(t){for(let e in t){let n=t[e];if(n===void 0){ee(`Texture.setValues(): parameter '${e}' has value of undefined.`);continue}let s=this[e];if(s===void 0){ee(`Texture.setValues(): property '${e}' does not exist.`);continue}s&&n&&s.isVector2&&n.isVector2||s&&n&&s.isVector3&&n.isVector3||s&&n&&s.isMatrix3&&n.isMatrix3?s.copy(n):this[e]=n}}toJSON(t){let e=t===void 0||typeof t=="string";if(!e&&t.textures[this.uuid]!==void 0)return t.textures[this.uuid];let n={metadata:{version:4.7,type:"Texture",generator:"Texture.toJSON"},uuid:this.uuid,name:this.name,image:this.source.toJSON(t).uuid,mapping:this.mapping,channel:this.channel,repeat:[this.repeat.x,this.repeat.y],offset:[this.offset.x,this.offset.y],center:[this.center.x,this.center.y],rotation:this.rotation,wrap:[this.wrapS,this.wrapT],format:this.format,internalFormat:this.internalFormat,type:this.type,normalized:this.normalized,colorSpace:this.colorSpace,minFilter:this.minFilter,magFilter:this.magFilter,anisotropy:this.anisotropy,flipY:this.flipY,generateMipmaps:this.generateMipmaps,mipmapsAutoUpdate:this.mipmapsAutoUpdate,premultiplyAlpha:this.premultiplyAlpha,unpackAlignment:this.unpackAlignment};return Object.keys(this.userData).length>0&&(n.userData=this.userData),e||(t.textures[this.uuid]=n),n}dispose(){this.dispatchEvent({type:"dispose"})}transformUv(t){if(this.mapping!==$f)return t;if(t.applyMatrix3(this.matrix),t.x<0||t.x>1)switch(this.wrapS){case rh:t.x=t.x-Math.floor(t.x);break;case rs:t.x=t.x<0?0:1;break;case oh:Math.abs(Math.floor(t.x)%2)===1?t.x=Math.ceil(t.x)-t.x:t.x=t.x-Math.floor(t.x);break}if(t.y<0||t.y>1)switch(this.wrapT){case rh:t.y=t.y-Math.floor(t.y);break;case rs:t.y=t.y<0?0:1;break;case oh:Math.abs(Math.floor(t.y)%2)===1?t.y=Math.ceil(t.y)-t.y:t.y=t.y-Math.floor(t.y);break}return this.flipY&&(t.y=1-t.y),t}set needsUpdate(t){t===!0&&(this.version++,this.source.needsUpdate=!0)}set needsPMREMUpdate(t){t===!0&&this.pmremVersion++}};Zn.DEFAULT_IMAGE=null;Zn.DEFAULT_MAPPING=$f;Zn.DEFAULT_ANISOTROPY=1;var nn=class{static{this.prototype.isVector4=!0}constructor(t=0,e=0,n=0,s=1){this.x=t,this.y=e,this.z=n,this.w=s}get width(){return this.z}set width(t){this.z=t}get height(){return this.w}set height(t){this.w=t}set(t,e,n,s){return this.x=t,this.y=e,this.z=n,this.w=s,this}setScalar(t){return this.x=t,this.y=t,this.z=t,this.w=t,this}setX(t){return this.x=t,this}setY(t){return this.y=t,this}setZ(t){return this.z=t,this}setW(t){return this.w=t,this}setComponent(t,e){switch(t){case 0:this.x=e;break;case 1:this.y=e;break;case 2:this.z=e;break;case 3:this.w=e;break;default:throw new Error("THREE.Vector4: index is out of range: "+t)}return this}getComponent(t){switch(t){case 0:return this.x;case 1:return this.y;case 2:return this.z;case 3:return this.w;default:throw new Error("THREE.Vector4: index is out of range: "+t)}}clone(){return new this.constructor(this.x,this.y,this.z,this.w)}copy(t){return this.x=t.x,this.y=t.y,this.z=t.z,this.w=t.w!==void 0?t.w:1,this}add(t){return this.x+=t.x,this.y+=t.y,this.z+=t.z,this.w+=t.w,this}addScalar(t){return this.x+=t,this.y+=t,this.z+=t,this.w+=t,this}addVectors(t,e){return this.x=t.x+e.x,this.y=t.y+e.y,this.z=t.z+e.z,this.w=t.w+e.w,this}addScaledVector(t,e){return this.x+=t.x*e,this.y+=t.y*e,this.z+=t.z*e,this.w+=t.w*e,this}sub(t){return this.x-=t.x,this.y-=t.y,this.z-=t.z,this.w-=t.w,this}subScalar(t){return this.x-=t,this.y-=t,this.z-=t,this.w-=t,this}subVectors(t,e){return this.x=t.x-e.x,this.y=t.y-e.y,this.z=t.z-e.z,this.w=t.w-e.w,this}multiply(t){return this.x*=t.x,this.y*=t.y,this.z*=t.z,this.w*=t.w,this}multiplyScalar(t){return this.x*=t,this.y*=t,this.z*=t,this.w*=t,this}applyMatrix4(t){let e=this.x,n=this.y,s=this.z,r=this.w,o=t.elements;return this.x=o[0]*e+o[4]*n+o[8]*s+o[12]*r,this.y=o[1]*e+o[5]*n+o[9]*s+o[13]*r,this.z=o[2]*e+o[6]*n+o[10]*s+o[14]*r,this.w=o[3]*e+o[7]*n+o[11]*s+o[15]*r,this}divide(t){return this.x/=t.x,this.y/=t.y,this.z/=t.z,this.w/=t.w,this}divideScalar(t){return this.multiplyScalar(1/t)}setAxisAngleFromQuaternion(t){this.w=2*Math.acos(t.w);let e=Math.sqrt(1-t.w*t.w);return e<1e-4?(this.x=1,this.y=0,this.z=0):(this.x=t.x/e,this.y=t.y/e,this.z=t.z/e),this}setAxisAngleFromRotationMatrix(t){let e,n,s,r,l=t.elements,c=l[0],h=l[4],u=l[8],d=l[1],f=l[5],p=l[9],y=l[2],m=l[6],g=l[10];if(Math.abs(h-d)<.01&&Math.abs(u-y)<.01&&Math.abs(p-m)<.01){if(Math.abs(h+d)<.1&&Math.abs(u+y)<.1&&Math.abs(p+m)<.1&&Math.abs(c+f+g-3)<.1)return this.set(1,0,0,0),this;e=Math.PI;let E=(c+1)/2,b=(f+1)/2,C=(g+1)/2,A=(h+d)/4,_=(u+y)/4,T=(p+m)/4;return E>b&&E>C?E<.01?(n=0,s=.707106781,r=.707106781):(n=Math.sqrt(E),s=A/n,r=_/n):b>C?b<.01?(n=.707106781,s=0,r=.707106781):(s=Math.sqrt(b),n=A/s,r=T/s):C<.01?(n=.707106781,s=.707106781,r=0):(r=Math.sqrt(C),n=_/r,s=T/r),this.set(n,s,r,e),this}let v=Math.sqrt((m-p)*(m-p)+(u-y)*(u-y)+(d-h)*(d-h));return Math.abs(v)<.001&&(v=1),this.x=(m-p)/v,this.y=(u-y)/v,this.z=(d-h)/v,this.w=Math.acos((c+f+g-1)/2),this}setFromMatrixPosition(t){let e=t.elements;return this.x=e[12],this.y=e[13],this.z=e[14],this.w=e[15],this}min(t){return this.x=Math.min(this.x,t.x),this.y=Math.min(this.y,t.y),this.z=Math.min(this.z,t.z),this.w=Math.min(this.w,t.w),this}max(t){return this.x=Math.max(this.x,t.x),this.y=Math.max(this.y,t.y),this.z=Math.max(this.z,t.z),this.w=Math.max(this.w,t.w),this}clamp(t,e){return this.x=xe(this.x,t.x,e.x),this.y=xe(this.y,t.y,e.y),this.z=xe(this.z,t.z,e.z),this.w=xe(this.w,t.w,e.w),this}clampScalar(t,e){return this.x=xe(this.x,t,e),this.y=xe(this.y,t,e),this.z=xe(this.z,t,e),this.w=xe(this.w,t,e),this}clampLength(t,e){let n=this.length();return this.divideScalar(n||1).multiplyScalar(xe(n,t,e))}floor(){return this.x=Math.floor(this.x),this.y=Math.floor(this.y),this.z=Math.floor(this.z),this.w=Math.floor(this.w),this}ceil(){return this.x=Math.ceil(this.x),this.y=Math.ceil(this.y),this.z=Math.ceil(this.z),this.w=Math.ceil(this.w),this}round(){return this.x=Math.round(this.x),this.y=Math.round(this.y),this.z=Math.round(this.z),this.w=Math.round(this.w),this}roundToZero(){return this.x=Math.trunc(this.x),this.y=Math.trunc(this.y),this.z=Math.trunc(this.z),this.w=Math.trunc(this.w),this}negate(){return this.x=-this.x,this.y=-this.y,this.z=-this.z,this.w=-this.w,this}dot(t){return this.x*t.x+this.y*t.y+this.z*t.z+this.w*t.w}lengthSq(){return this.x*this.x+this.y*this.y+this.z*this.z+this.w*this.w}length(){return Math.sqrt(this.x*this.x+this.y*this.y+this.z*this.z+this.w*this.w)}manhattanLength(){return Math.abs(this.x)+Math.abs(this.y)+Math.abs(this.z)+Math.abs(this.w)}normalize(){return this.divideScalar(this.length()||1)}setLength(t){return this.normalize().multiplyScalar(t)}lerp(t,e){return this.x+=(t.x-this.x)*e,this.y+=(t.y-this.y)*e,this.z+=(t.z-this.z)*e,this.w+=(t.w-this.w)*e,this}lerpVectors(t,e,n){return this.x=t.x+(e.x-t.x)*n,this.y=t.y+(e.y-t.y)*n,this.z=t.z+(e.z-t.z)*n,this.w=t.w+(e.w-t.w)*n,this}equals(t){return t.x===this.x&&t.y===this.y&&t.z===this.z&&t.w===this.w}fromArray(t,e=0){return this.x=t[e],this.y=t[e+1],this.z=t[e+2],this.w=t[e+3],this}toArray(t=[],e=0){return t[e]=this.x,t[e+1]=this.y,t[e+2]=this.z,t[e+3]=this.w,t}fromBufferAttribute(t,e){return this.x=t.getX(e),this.y=t.getY(e),this.z=t.getZ(e),this.w=t.getW(e),this}random(){return this.x=Math.random(),this.y=Math.random(),this.z=Math.random(),this.w=Math.random(),this}*[Symbol.iterator](){yield this.x,yield this.y,yield this.z,yield this.w}},ch=class extends zi{constructor(t=1,e=1,n={}){super(),n=Object.assign({generateMipmaps:!1,internalFormat:null,minFilter:hn,depthBuffer:!0,stencilBuffer:!1,resolveColorBuffer:!0,resolveDepthBuffer:!0,resolveStencilBuffer:!0,storeMultisampledColorBuffer:!0,storeMultisampledDepthBuffer:!0,storeMultisampledStencilBuffer:!0,depthTexture:null,samples:0,count:1,depth:1,multiview:!1,useArrayDepthTexture:!1},n),this.isRenderTarget=!0,this.width=t,this.height=e,this.depth=n.depth,this.scissor=new nn(0,0,t,e),this.scissorTest=!1,this.viewport=new nn(0,0,t,e),this.textures=[];let s=n.count;for(let r=0;r<s;r++)this.textures[r]=new Zn({width:t,height:e,depth:n.depth}),this.textures[r].isRenderTargetTexture=!0,this.textures[r].renderTarget=this;this._setTextureOptions(n),this.depthBuffer=n.depthBuffer,this.stencilBuffer=n.stencilBuffer,this.resolveColorBuffer=n.resolveColorBuffer,this.resolveDepthBuffer=n.resolveDepthBuffer,this.resolveStencilBuffer=n.resolveStencilBuffer,this.storeMultisampledColorBuffer=n.storeMultisampledColorBuffer,this.storeMultisampledDepthBuffer=n.storeMultisampledDepthBuffer,this.storeMultisampledStencilBuffer=n.storeMultisampledStencilBuffer,this._depthTexture=null,this.depthTexture=n.depthTexture,this.samples=n.samples,this.multiview=n.multiview,this.useArrayDepthTexture=n.useArrayDepthTexture}_setTextureOptions(t={}){let e={minFilter:hn,generateMipmaps:!1,flipY:!1,internalFormat:null};t.mapping!==void 0&&(e.mapping=t.mapping),t.wrapS!==void 0&&(e.wrapS=t.wrapS),t.wrapT!==void 0&&(e.wrapT=t.wrapT),t.wrapR!==void 0&&(e.wrapR=t.wrapR),t.magFilter!==void 0&&(e.magFilter=t.magFilter),t.minFilter!==void 0&&(e.minFilter=t.minFilter),t.format!==void 0&&(e.format=t.format),t.type!==void 0&&(e.type=t.type),t.anisotropy!==void 0&&(e.anisotropy=t.anisotropy),t.colorSpace!==void 0&&(e.colorSpace=t.colorSpace),t.flipY!==void 0&&(e.flipY=t.flipY),t.generateMipmaps!==void 0&&(e.generateMipmaps=t.generateMipmaps),t.mipmapsAutoUpdate!==void 0&&(e.mipmapsAutoUpdate=t.mipmapsAutoUpdate),t.internalFormat!==void 0&&(e.internalFormat=t.internalFormat);for(let n=0;n<this.textures.length;n++)this.textures[n].setValues(e)}get texture(){return this.textures[0]}set texture(t){this.textures[0]=t}set depthTexture(t){this._depthTexture!==null&&this._depthTexture.renderTarget===this&&(this._depthTexture.renderTarget=null),t!==null&&t.renderTarget===null&&(t.renderTarget=this),this._depthTexture=t}get depthTexture(){return this._depthTexture}setSize(t,e,n=1){if(this.width!==t||this.height!==e||this.depth!==n){this.width=t,this.height=e,this.depth=n;for(let s=0,r=this.textures.length;s<r;s++)this.textures[s].image.width=t,this.textures[s].image.height=e,this.textures[s].image.depth=n,this.textures[s].isData3DTexture!==!0&&(this.textures[s].isArrayTexture=this.textures[s].image.depth>1);this.dispose()}this.viewport.set(0,0,t,e),this.scissor.set(0,0,t,e)}clone(){return new this.constructor().copy(this)}copy(t){this.width=t.width,this.height=t.height,this.depth=t.depth,this.scissor.copy(t.scissor),this.scissorTest=t.scissorTest,this.viewport.copy(t.viewport),this.textures.length=0;for(let e=0,n=t.textures.length;e<n;e++){this.textures[e]=t.textures[e].clone(),this.textures[e].isRenderTargetTexture=!0,this.textures[e].renderTarget=this;let s=Object.assign({},t.textures[e].image);this.textures[e].source=new Uo(s)}if(this.depthBuffer=t.depthBuffer,this.stencilBuffer=t.stencilBuffer,this.resolveColorBuffer=t.resolveColorBuffer,this.resolveDepthBuffer=t.resolveDepthBuffer,this.resolveStencilBuffer=t.resolveStencilBuffer,this.storeMultisampledColorBuffer=t.storeMultisampledColorBuffer,this.storeMultisampledDepthBuffer=t.storeMultisampledDepthBuffer,this.storeMultisampledStencilBuffer=t.storeMultisampledStencilBuffer,t.depthTexture!==null)if(t.depthTexture.renderTarget===t){let e=t.depthTexture.clone();e.renderTarget=null,this.depthTexture=e}else this.depthTexture=t.depthTexture;else this.depthTexture=null;return this.samples=t.samples,this.multiview=t.multiview,this.useArrayDepthTexture=t.useArrayDepthTexture,this}dispose(){this.dispatchEvent({type:"dispose"})}},fi=class extends ch{constructor(t=1,e=1,n={}){super(t,e,n),this.isWebGLRenderTarget=!0}},Fa=class extends Zn{constructor(t=null,e=1,n=1,s=1){super(null),this.isDataArrayTexture=!0,this.image={data:t,width:e,height:n,depth:s},this.magFilter=Dn,this.minFilter=Dn,this.wrapR=rs,this.generateMipmaps=!1,this.flipY=!1,this.unpackAlignment=1,this.layerUpdates=new Set}copy(t){return super.copy(t),this.wrapR=t.wrapR,this}addLayerUpdate(t){this.layerUpdates.add(t)}clearLayerUpdates(){this.layerUpdates.clear()}};var hh=class extends Zn{constructor(t=null,e=1,n=1,s=1){super(null),this.isData3DTexture=!0,this.image={data:t,width:e,height:n,depth:s},this.magFilter=Dn,this.minFilter=Dn,this.wrapR=rs,this.generateMipmaps=!1,this.flipY=!1,this.unpackAlignment=1}copy(t){return super.copy(t),this.wrapR=t.wrapR,this}};var We=class i{static{this.prototype.isMatrix4=!0}constructor(t,e,n,s,r,o,a,l,c,h,u,d,f,p,y,m){this.elements=[1,0,0,0,0,1,0,0,0,0,1,0,0,0,0,1],t!==void 0&&this.set(t,e,n,s,r,o,a,l,c,h,u,d,f,p,y,m)}set(t,e,n,s,r,o,a,l,c,h,u,d,f,p,y,m){let g=this.elements;return g[0]=t,g[4]=e,g[8]=n,g[12]=s,g[1]=r,g[5]=o,g[9]=a,g[13]=l,g[2]=c,g[6]=h,g[10]=u,g[14]=d,g[3]=f,g[7]=p,g[11]=y,g[15]=m,this}identity(){return this.set(1,0,0,0,0,1,0,0,0,0,1,0,0,0,0,1),this}clone(){return new i().fromArray(this.elements)}copy(t){let e=this.elements,n=t.elements;return e[0]=n[0],e[1]=n[1],e[2]=n[2],e[3]=n[3],e[4]=n[4],e[5]=n[5],e[6]=n[6],e[7]=n[7],e[8]=n[8],e[9]=n[9],e[10]=n[10],e[11]=n[11],e[12]=n[12],e[13]=n[13],e[14]=n[14],e[15]=n[15],this}copyPosition(t){let e=this.elements,n=t.elements;return e[12]=n[12],e[13]=n[13],e[14]=n[14],this}setFromMatrix3(t){let e=t.elements;return this.set(e[0],e[3],e[6],0,e[1],e[4],e[7],0,e[2],e[5],e[8],0,0,0,0,1),this}extractBasis(t,e,n){return this.determinantAffine()===0?(t.set(1,0,0),e.set(0,1,0),n.set(0,0,1),this):(t.setFromMatrixColumn(this,0),e.setFromMatrixColumn(this,1),n.setFromMatrixColumn(this,2),this)}makeBasis(t,e,n){return this.set(t.x,e.x,n.x,0,t.y,e.y,n.y,0,t.z,e.z,n.z,0,0,0,0,1),this}extractRotation(t){if(t.determinantAffine()===0)return this.identity();let e=this.elements,n=t.elements,s=1/yo.setFromMatrixColumn(t,0).length(),r=1/yo.setFromMatrixColumn(t,1).length(),o=1/yo.setFromMatrixColumn(t,2).length();return e[0]=n[0]*s,e[1]=n[1]*s,e[2]=n[2]*s,e[3]=0,e[4]=n[4]*r,e[5]=n[5]*r,e[6]=n[6]*r,e[7]=0,e[8]=n[8]*o,e[9]=n[9]*o,e[10]=n[10]*o,e[11]=0,e[12]=0,e[13]=0,e[14]=0,e[15]=1,this}makeRotationFromEuler(t){let e=this.elements,n=t.x,s=t.y,r=t.z,o=Math.cos(n),a=Math.sin(n),l=Math.cos(s),c=Math.sin(s),h=Math.cos(r),u=Math.sin(r);if(t.order==="XYZ"){let d=o*h,f=o*u,p=a*h,y=a*u;e[0]=l*h,e[4]=-l*u,e[8]=c,e[1]=f+p*c,e[5]=d-y*c,e[9]=-a*l,e[2]=y-d*c,e[6]=p+f*c,e[10]=o*l}else if(t.order==="YXZ"){let d=l*h,f=l*u,p=c*h,y=c*u;e[0]=d+y*a,e[4]=p*a-f,e[8]=o*c,e[1]=o*u,e[5]=o*h,e[9]=-a,e[2]=f*a-p,e[6]=y+d*a,e[10]=o*l}else if(t.order==="ZXY"){let d=l*h,f=l*u,p=c*h,y=c*u;e[0]=d-y*a,e[4]=-o*u,e[8]=p+f*a,e[1]=f+p*a,e[5]=o*h,e[9]=y-d*a,e[2]=-o*c,e[6]=a,e[10]=o*l}else if(t.order==="ZYX"){let d=o*h,f=o*u,p=a*h,y=a*u;e[0]=l*h,e[4]=p*c-f,e[8]=d*c+y,e[1]=l*u,e[5]=y*c+d,e[9]=f*c-p,e[2]=-c,e[6]=a*l,e[10]=o*l}else if(t.order==="YZX"){let d=o*l,f=o*c,p=a*l,y=a*c;e[0]=l*h,e[4]=y-d*u,e[8]=p*u+f,e[1]=u,e[5]=o*h,e[9]=-a*h,e[2]=-c*h,e[6]=f*u+p,e[10]=d-y*u}else if(t.order==="XZY"){let d=o*l,f=o*c,p=a*l,y=a*c;e[0]=l*h,e[4]=-u,e[8]=c*h,e[1]=d*u+y,e[5]=o*h,e[9]=f*u-p,e[2]=p*u-f,e[6]=a*h,e[10]=y*u+d}return e[3]=0,e[7]=0,e[11]=0,e[12]=0,e[13]=0,e[14]=0,e[15]=1,this}makeRotationFromQuaternion(t){return this.compose(ES,t,AS)}lookAt(t,e,n){let s=this.elements;return li.subVectors(t,e),li.lengthSq()===0&&(li.z=1),li.normalize(),Ys.crossVectors(n,li),Ys.lengthSq()===0&&(Math.abs(n.z)===1?li.x+=1e-4:li.z+=1e-4,li.normalize(),Ys.crossVectors(n,li)),Ys.normalize(),Mc.crossVectors(li,Ys),s[0]=Ys.x,s[4]=Mc.x,s[8]=li.x,s[1]=Ys.y,s[5]=Mc.y,s[9]=li.y,s[2]=Ys.z,s[6]=Mc.z,s[10]=li.z,this}multiply(t){return this.multiplyMatrices(this,t)}premultiply(t){return this.multiplyMatrices(t,this)}multiplyMatrices(t,e){let n=t.elements,s=e.elements,r=this.elements,o=n[0],a=n[4],l=n[8],c=n[12],h=n[1],u=n[5],d=n[9],f=n[13],p=n[2],y=n[6],m=n[10],g=n[14],v=n[3],E=n[7],b=n[11],C=n[15],A=s[0],_=s[4],T=s[8],O=s[12],L=s[1],I=s[5],V=s[9],W=s[13],D=s[2],G=s[6],q=s[10],z=s[14],ct=s[3],K=s[7],Q=s[11],et=s[15];return r[0]=o*A+a*L+l*D+c*ct,r[4]=o*_+a*I+l*G+c*K,r[8]=o*T+a*V+l*q+c*Q,r[12]=o*O+a*W+l*z+c*et,r[1]=h*A+u*L+d*D+f*ct,r[5]=h*_+u*I+d*G+f*K,r[9]=h*T+u*V+d*q+f*Q,r[13]=h*O+u*W+d*z+f*et,r[2]=p*A+y*L+m*D+g*ct,r[6]=p*_+y*I+m*G+g*K,r[10]=p*T+y*V+m*q+g*Q,r[14]=p*O+y*W+m*z+g*et,r[3]=v*A+E*L+b*D+C*ct,r[7]=v*_+E*I+b*G+C*K,r[11]=v*T+E*V+b*q+C*Q,r[15]=v*O+E*W+b*z+C*et,this}multiplyScalar(t){let e=this.elements;return e[0]*=t,e[4]*=t,e[8]*=t,e[12]*=t,e[1]*=t,e[5]*=t,e[9]*=t,e[13]*=t,e[2]*=t,e[6]*=t,e[10]*=t,e[14]*=t,e[3]*=t,e[7]*=t,e[11]*=t,e[15]*=t,this}determinant(){let t=this.elements,e=t[0],n=t[4],s=t[8],r=t[12],o=t[1],a=t[5],l=t[9],c=t[13],h=t[2],u=t[6],d=t[10],f=t[14],p=t[3],y=t[7],m=t[11],g=t[15],v=l*f-c*d,E=a*f-c*u,b=a*d-l*u,C=o*f-c*h,A=o*d-l*h,_=o*u-a*h;return e*(y*v-m*E+g*b)-n*(p*v-m*C+g*A)+s*(p*E-y*C+g*_)-r*(p*b-y*A+m*_)}determinantAffine(){let t=this.elements,e=t[0],n=t[4],s=t[8],r=t[1],o=t[5],a=t[9],l=t[2],c=t[6],h=t[10];return e*(o*h-a*c)-n*(r*h-a*l)+s*(r*c-o*l)}transpose(){let t=this.elements,e;return e=t[1],t[1]=t[4],t[4]=e,e=t[2],t[2]=t[8],t[8]=e,e=t[6],t[6]=t[9],t[9]=e,e=t[3],t[3]=t[12],t[12]=e,e=t[7],t[7]=t[13],t[13]=e,e=t[11],t[11]=t[14],t[14]=e,this}setPosition(t,e,n){let s=this.elements;return t.isVector3?(s[12]=t.x,s[13]=t.y,s[14]=t.z):(s[12]=t,s[13]=e,s[14]=n),this}invert(){let t=this.elements,e=t[0],n=t[1],s=t[2],r=t[3],o=t[4],a=t[5],l=t[6],c=t[7],h=t[8],u=t[9],d=t[10],f=t[11],p=t[12],y=t[13],m=t[14],g=t[15],v=e*a-n*o,E=e*l-s*o,b=e*c-r*o,C=n*l-s*a,A=n*c-r*a,_=s*c-r*l,T=h*y-u*p,O=h*m-d*p,L=h*g-f*p,I=u*m-d*y,V=u*g-f*y,W=d*g-f*m,D=v*W-E*V+b*I+C*L-A*O+_*T;if(D===0)return this.set(0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0);let G=1/D;return t[0]=(a*W-l*V+c*I)*G,t[1]=(s*V-n*W-r*I)*G,t[2]=(y*_-m*A+g*C)*G,t[3]=(d*A-u*_-f*C)*G,t[4]=(l*L-o*W-c*O)*G,t[5]=(e*W-s*L+r*O)*G,t[6]=(m*b-p*_-g*E)*G,t[7]=(h*_-d*b+f*E)*G,t[8]=(o*V-a*L+c*T)*G,t[9]=(n*L-e*V-r*T)*G,t[10]=(p*A-y*b+g*v)*G,t[11]=(u*b-h*A-f*v)*G,t[12]=(a*O-o*I-l*T)*G,t[13]=(e*I-n*O+s*T)*G,t[14]=(y*E-p*C-m*v)*G,t[15]=(h*C-u*E+d*v)*G,this}scale(t){let e=this.elements,n=t.x,s=t.y,r=t.z;return e[0]*=n,e[4]*=s,e[8]*=r,e[1]*=n,e[5]*=s,e[9]*=r,e[2]*=n,e[6]*=s,e[10]*=r,e[3]*=n,e[7]*=s,e[11]*=r,this}getMaxScaleOnAxis(){let t=this.elements,e=t[0]*t[0]+t[1]*t[1]+t[2]*t[2],n=t[4]*t[4]+t[5]*t[5]+t[6]*t[6],s=t[8]*t[8]+t[9]*t[9]+t[10]*t[10];return Math.sqrt(Math.max(e,n,s))}makeTranslation(t,e,n){return t.isVector3?this.set(1,0,0,t.x,0,1,0,t.y,0,0,1,t.z,0,0,0,1):this.set(1,0,0,t,0,1,0,e,0,0,1,n,0,0,0,1),this}makeRotationX(t){let e=Math.cos(t),n=Math.sin(t);return this.set(1,0,0,0,0,e,-n,0,0,n,e,0,0,0,0,1),this}makeRotationY(t){let e=Math.cos(t),n=Math.sin(t);return this.set(e,0,n,0,0,1,0,0,-n,0,e,0,0,0,0,1),this}makeRotationZ(t){let e=Math.cos(t),n=Math.sin(t);return this.set(e,-n,0,0,n,e,0,0,0,0,1,0,0,0,0,1),this}makeRotationAxis(t,e){let n=Math.cos(e),s=Math.sin(e),r=1-n,o=t.x,a=t.y,l=t.z,c=r*o,h=r*a;return this.set(c*o+n,c*a-s*l,c*l+s*a,0,c*a+s*l,h*a+n,h*l-s*o,0,c*l-s*a,h*l+s*o,r*l*l+n,0,0,0,0,1),this}makeScale(t,e,n){return this.set(t,0,0,0,0,e,0,0,0,0,n,0,0,0,0,1),this}makeShear(t,e,n,s,r,o){return this.set(1,n,r,0,t,1,o,0,e,s,1,0,0,0,0,1),this}compose(t,e,n){let s=this.elements,r=e._x,o=e._y,a=e._z,l=e._w,c=r+r,h=o+o,u=a+a,d=r*c,f=r*h,p=r*u,y=o*h,m=o*u,g=a*u,v=l*c,E=l*h,b=l*u,C=n.x,A=n.y,_=n.z;return s[0]=(1-(y+g))*C,s[1]=(f+b)*C,s[2]=(p-E)*C,s[3]=0,s[4]=(f-b)*A,s[5]=(1-(d+g))*A,s[6]=(m+v)*A,s[7]=0,s[8]=(p+E)*_,s[9]=(m-v)*_,s[10]=(1-(d+y))*_,s[11]=0,s[12]=t.x,s[13]=t.y,s[14]=t.z,s[15]=1,this}decompose(t,e,n){let s=this.elements;t.x=s[12],t.y=s[13],t.z=s[14];let r=this.determinantAffine();if(r===0)return n.set(1,1,1),e.identity(),this;let o=yo.set(s[0],s[1],s[2]).length(),a=yo.set(s[4],s[5],s[6]).length(),l=yo.set(s[8],s[9],s[10]).length();r<0&&(o=-o),Oi.copy(this);let c=1/o,h=1/a,u=1/l;return Oi.elements[0]*=c,Oi.elements[1]*=c,Oi.elements[2]*=c,Oi.elements[4]*=h,Oi.elements[5]*=h,Oi.elements[6]*=h,Oi.elements[8]*=u,Oi.elements[9]*=u,Oi.elements[10]*=u,e.setFromRotationMatrix(Oi),n.x=o,n.y=a,n.z=l,this}makePerspective(t,e,n,s,r,o,a=Ei,l=!1){let c=this.elements,h=2*r/(e-t),u=2*r/(n-s),d=(e+t)/(e-t),f=(n+s)/(n-s),p,y;if(l)p=r/(o-r),y=o*r/(o-r);else if(a===Ei)p=-(o+r)/(o-r),y=-2*o*r/(o-r);else if(a===ka)p=-o/(o-r),y=-o*r/(o-r);else throw new Error("THREE.Matrix4.makePerspective(): Invalid coordinate system: "+a);return c[0]=h,c[4]=0,c[8]=d,c[12]=0,c[1]=0,c[5]=u,c[9]=f,c[13]=0,c[2]=0,c[6]=0,c[10]=p,c[14]=y,c[3]=0,c[7]=0,c[11]=-1,c[15]=0,this}makeOrthographic(t,e,n,s,r,o,a=Ei,l=!1){let c=this.elements,h=2/(e-t),u=2/(n-s),d=-(e+t)/(e-t),f=-(n+s)/(n-s),p,y;if(l)p=1/(o-r),y=o/(o-r);else if(a===Ei)p=-2/(o-r),y=-(o+r)/(o-r);else if(a===ka)p=-1/(o-r),y=-r/(o-r);else throw new Error("THREE.Matrix4.makeOrthographic(): Invalid coordinate system: "+a);return c[0]=h,c[4]=0,c[8]=0,c[12]=d,c[1]=0,c[5]=u,c[9]=0,c[13]=f,c[2]=0,c[6]=0,c[10]=p,c[14]=y,c[3]=0,c[7]=0,c[11]=0,c[15]=1,this}equals(t){let e=this.elements,n=t.elements;for(let s=0;s<16;s++)if(e[s]!==n[s])return!1;return!0}fromArray(t,e=0){for(let n=0;n<16;n++)this.elements[n]=t[n+e];return this}toArray(t=[],e=0){let n=this.elements;return t[e]=n[0],t[e+1]=n[1],t[e+2]=n[2],t[e+3]=n[3],t[e+4]=n[4],t[e+5]=n[5],t[e+6]=n[6],t[e+7]=n[7],t[e+8]=n[8],t[e+9]=n[9],t[e+10]=n[10],t[e+11]=n[11],t[e+12]=n[12],t[e+13]=n[13],t[e+14]=n[14],t[e+15]=n[15],t}},yo=new B,Oi=new We,ES=new B(0,0,0),AS=new B(1,1,1),Ys=new B,Mc=new B,li=new B,f0=new We,p0=new di,Qs=class i{constructor(t=0,e=0,n=0,s=i.DEFAULT_ORDER){this.isEuler=!0,this._x=t,this._y=e,this._z=n,this._order=s}get x(){return this._x}set x(t){this._x=t,this._onChangeCallback()}get y(){return this._y}set y(t){this._y=t,this._onChangeCallback()}get z(){return this._z}set z(t){this._z=t,this._onChangeCallback()}get order(){return this._order}set order(t){this._order=t,this._onChangeCallback()}set(t,e,n,s=this._order){return this._x=t,this._y=e,this._z=n,this._order=s,this._onChangeCallback(),this}clone(){return new this.constructor(this._x,this._y,this._z,this._order)}copy(t){return this._x=t._x,this._y=t._y,this._z=t._z,this._order=t._order,this._onChangeCallback(),this}setFromRotationMatrix(t,e=this._order,n=!0){let s=t.elements,r=s[0],o=s[4],a=s[8],l=s[1],c=s[5],h=s[9],u=s[2],d=s[6],f=s[10];switch(e){case"XYZ":this._y=Math.asin(xe(a,-1,1)),Math.abs(a)<.9999999?(this._x=Math.atan2(-h,f),this._z=Math.atan2(-o,r)):(this._x=Math.atan2(d,c),this._z=0);break;case"YXZ":this._x=Math.asin(-xe(h,-1,1)),Math.abs(h)<.9999999?(this._y=Math.atan2(a,f),this._z=Math.atan2(l,c)):(this._y=Math.atan2(-u,r),this._z=0);break;case"ZXY":this._x=Math.asin(xe(d,-1,1)),Math.abs(d)<.9999999?(this._y=Math.atan2(-u,f),this._z=Math.atan2(-o,c)):(this._y=0,this._z=Math.atan2(l,r));break;case"ZYX":this._y=Math.asin(-xe(u,-1,1)),Math.abs(u)<.9999999?(this._x=Math.atan2(d,f),this._z=Math.atan2(l,r)):(this._x=0,this._z=Math.atan2(-o,c));break;case"YZX":this._z=Math.asin(xe(l,-1,1)),Math.abs(l)<.9999999?(this._x=Math.atan2(-h,c),this._y=Math.atan2(-u,r)):(this._x=0,this._y=Math.atan2(a,f));break;case"XZY":this._z=Math.asin(-xe(o,-1,1)),Math.abs(o)<.9999999?(this._x=Math.atan2(d,c),this._y=Math.atan2(a,r)):(this._x=Math.atan2(-h,f),this._y=0);break;default:ee("Euler: .setFromRotationMatrix() encountered an unknown order: "+e)}return this._order=e,n===!0&&this._onChangeCallback(),this}setFromQuaternion(t,e,n){return f0.makeRotationFromQuaternion(t),this.setFromRotationMatrix(f0,e,n)}setFromVector3(t,e=this._order){return this.set(t.x,t.y,t.z,e)}reorder(t){return p0.setFromEuler(this),this.setFromQuaternion(p0,t)}equals(t){return t._x===this._x&&t._y===this._y&&t._z===this._z&&t._order===this._order}fromArray(t){return this._x=t[0],this._y=t[1],this._z=t[2],t[3]!==void 0&&(this._order=t[3]),this._onChangeCallback(),this}toArray(t=[],e=0){return t[e]=this._x,t[e+1]=this._y,t[e+2]=this._z,t[e+3]=this._order,t}_onChange(t){return this._onChangeCallback=t,this}_onChangeCallback(){}*[Symbol.iterator](){yield this._x,yield this._y,yield this._z,yield this._order}};Qs.DEFAULT_ORDER="XYZ";var Ba=class{constructor(){this.mask=1}set(t){this.mask=(1<<t|0)>>>0}enable(t){this.mask|=1<<t|0}enableAll(){this.mask=-1}toggle(t){this.mask^=1<<t|0}disable(t){this.mask&=~(1<<t|0)}disableAll(){this.mask=0}test(t){return(this.mask&t.mask)!==0}isEnabled(t){return(this.mask&(1<<t|0))!==0}},CS=0,m0=new B,xo=new di,ws=new We,wc=new B,wa=new B,RS=new B,PS=new di,g0=new B(1,0,0),_0=new B(0,1,0),y0=new B(0,0,1),x0={type:"added"},IS={type:"removed"},vo={type:"childadded",child:null},nf={type:"childremoved",child:null},pi=class i extends zi{constructor(){super(),this.isObject3D=!0,Object.defineProperty(this,"id",{value:CS++}),this.uuid=Lr(),this.name="",this.type="Object3D",this.parent=null,this.children=[],this.up=i.DEFAULT_UP.clone();let t=new B,e=new Qs,n=new di,s=new B(1,1,1);function r(){n.setFromEuler(e,!1)}function o(){e.setFromQuaternion(n,void 0,!1)}e._onChange(r),n._onChange(o),Object.defineProperties(this,{position:{configurable:!0,enumerable:!0,value:t},rotation:{configurable:!0,enumerable:!0,value:e},quaternion:{configurable:!0,enumerable:!0,value:n},scale:{configurable:!0,enumerable:!0,value:s},modelViewMatrix:{value:new We},normalMatrix:{value:new de}}),this.matrix=new We,this.matrixWorld=new We,this.matrixAutoUpdate=i.DEFAULT_MATRIX_AUTO_UPDATE,this.matrixWorldAutoUpdate=i.DEFAULT_MATRIX_WORLD_AUTO_UPDATE,this.matrixWorldNeedsUpdate=!1,this.layers=new Ba,this.visible=!0,this.castShadow=!1,this.receiveShadow=!1,this.frustumCulled=!0,this.renderOrder=0,this.animations=[],this.customDepthMaterial=void 0,this.customDistanceMaterial=void 0,this.static=!1,this.userData={},this.pivot=null}onBeforeShadow(){}onAfterShadow(){}onBeforeRender(){}onAfterRender(){}applyMatrix4(t){this.matrixAutoUpdate&&this.updateMatrix(),this.matrix.premultiply(t),this.matrix.decompose(this.position,this.quaternion,this.scale),this.pivot!==null&&this.position.copy(this.pivot).applyMatrix4(this.matrix).sub(this.pivot)}applyQuaternion(t){return this.quaternion.premultiply(t),this}setRotationFromAxisAngle(t,e){this.quaternion.setFromAxisAngle(t,e)}setRotationFromEuler(t){this.quaternion.setFromEuler(t,!0)}setRotationFromMatrix(t){this.quaternion.setFromRotationMatrix(t)}setRotationFromQuaternion(t){this.quaternion.copy(t)}rotateOnAxis(t,e){return xo.setFromAxisAngle(t,e),this.quaternion.multiply(xo),this}rotateOnWorldAxis(t,e){return xo.setFromAxisAngle(t,e),this.quaternion.premultiply(xo),this}rotateX(t){return this.rotateOnAxis(g0,t)}rotateY(t){return this.rotateOnAxis(_0,t)}rotateZ(t){return this.rotateOnAxis(y0,t)}translateOnAxis(t,e){return m0.copy(t).applyQuaternion(this.quaternion),this.position.add(m0.multiplyScalar(e)),this}translateX(t){return this.translateOnAxis(g0,t)}translateY(t){return this.translateOnAxis(_0,t)}translateZ(t){return this.translateOnAxis(y0,t)}localToWorld(t){return this.updateWorldMatrix(!0,!1),t.applyMatrix4(this.matrixWorld)}worldToLocal(t){return this.updateWorldMatrix(!0,!1),t.applyMatrix4(ws.copy(this.matrixWorld).invert())}lookAt(t,e,n){t.isVector3?wc.copy(t):wc.set(t,e,n);let s=this.parent;this.updateWorldMatrix(!0,!1),wa.setFromMatrixPosition(this.matrixWorld),this.isCamera||this.isLight?ws.lookAt(wa,wc,this.up):ws.lookAt(wc,wa,this.up),this.quaternion.setFromRotationMatrix(ws),s&&(ws.extractRotation(s.matrixWorld),xo.setFromRotationMatrix(ws),this.quaternion.premultiply(xo.invert()))}add(t){if(arguments.length>1){for(let e=0;e<arguments.length;e++)this.add(arguments[e]);return this}return t===this?(le("Object3D.add: object can't be added as a child of itself.",t),this):(t&&t.isObject3D?(t.removeFromParent(),t.parent=this,this.children.push(t),t.dispatchEvent(x0),vo.child=t,this.dispatchEvent(vo),vo.child=null):le("Object3D.add: object not an instance of THREE.Object3D.",t),this)}remove(t){if(arguments.length>1){for(let n=0;n<arguments.length;n++)this.remove(arguments[n]);return this}let e=this.children.indexOf(t);return e!==-1&&(t.parent=null,this.children.splice(e,1),t.dispatchEvent(IS),nf.child=t,this.dispatchEvent(nf),nf.child=null),this}removeFromParent(){let t=this.parent;return t!==null&&t.remove(this),this}clear(){return this.remove(...this.children)}attach(t){return this.updateWorldMatrix(!0,!1),ws.copy(this.matrixWorld).invert(),t.parent!==null&&(t.parent.updateWorldMatrix(!0,!1),ws.multiply(t.parent.matrixWorld)),t.applyMatrix4(ws),t.removeFromParent(),t.parent=this,this.children.push(t),t.updateWorldMatrix(!1,!0),t.dispatchEvent(x0),vo.child=t,this.dispatchEvent(vo),vo.child=null,this}getObjectById(t){return this.getObjectByProperty("id",t)}getObjectByName(t){return this.getObjectByProperty("name",t)}getObjectByProperty(t,e){if(this[t]===e)return this;for(let n=0,s=this.children.length;n<s;n++){let o=this.children[n].getObjectByProperty(t,e);if(o!==void 0)return o}}getObjectsByProperty(t,e,n=[]){this[t]===e&&n.push(this);let s=this.children;for(let r=0,o=s.length;r<o;r++)s[r].getObjectsByProperty(t,e,n);return n}getWorldPosition(t){return this.updateWorldMatrix(!0,!1),t.setFromMatrixPosition(this.matrixWorld)}getWorldQuaternion(t){return this.updateWorldMatrix(!0,!1),this.matrixWorld.decompose(wa,t,RS),t}getWorldScale(t){return this.updateWorldMatrix(!0,!1),this.matrixWorld.decompose(wa,PS,t),t}getWorldDirection(t){this.updateWorldMatrix(!0,!1);let e=this.matrixWorld.elements;return t.set(e[8],e[9],e[10]).normalize()}raycast(){}intersectsFrustum(){return!0}traverse(t){t(this);let e=this.children;for(let n=0,s=e.length;n<s;n++)e[n].traverse(t)}traverseVisible(t){if(this.visible===!1)return;t(this);let e=this.children;for(let n=0,s=e.length;n<s;n++)e[n].traverseVisible(t)}traverseAncestors(t){let e=this.parent;e!==null&&(t(e),e.traverseAncestors(t))}updateMatrix(){this.matrix.compose(this.position,this.quaternion,this.scale);let t=this.pivot;if(t!==null){let e=t.x,n=t.y,s=t.z,r=this.matrix.elements;r[12]+=e-r[0]*e-r[4]*n-r[8]*s,r[13]+=n-r[1]*e-r[5]*n-r[9]*s,r[14]+=s-r[2]*e-r[6]*n-r[10]*s}this.matrixWorldNeedsUpdate=!0}updateMatrixWorld(t){this.matrixAutoUpdate&&this.updateMatrix(),(this.matrixWorldNeedsUpdate||t)&&(this.matrixWorldAutoUpdate===!0&&(this.parent===null?this.matrixWorld.copy(this.matrix):this.matrixWorld.multiplyMatrices(this.parent.matrixWorld,this.matrix)),this.matrixWorldNeedsUpdate=!1,t=!0);let e=this.children;for(let n=0,s=e.length;n<s;n++)e[n].updateMatrixWorld(t)}updateWorldMatrix(t,e,n=!1){let s=this.parent;if(t===!0&&s!==null&&s.updateWorldMatrix(!0,!1),this.matrixAutoUpdate&&this.updateMatrix(),(this.matrixWorldNeedsUpdate||n)&&(this.matrixWorldAutoUpdate===!0&&(this.parent===null?this.matrixWorld.copy(this.matrix):this.matrixWorld.multiplyMatrices(this.parent.matrixWorld,this.matrix)),this.matrixWorldNeedsUpdate=!1,n=!0),e===!0){let r=this.children;for(let o=0,a=r.length;o<a;o++)r[o].updateWorldMatrix(!1,!0,n)}}toJSON(t){let e=t===void 0||typeof t=="string",n={};e&&(t={geometries:{},materials:{},textures:{},images:{},shapes:{},skeletons:{},animations:{},nodes:{}},n.metadata={version:4.7,type:"Object",generator:"Object3D.toJSON"});let s={};s.uuid=this.uuid,s.type=this.type,s.name=this.name,s.castShadow=this.castShadow,s.receiveShadow=this.receiveShadow,s.visible=this.visible,s.frustumCulled=this.frustumCulled,s.renderOrder=this.renderOrder,s.static=this.static,s.matrixAutoUpdate=this.matrixAutoUpdate,Object.keys(this.userData).length>0&&(s.userData=this.userData),s.layers=this.layers.mask,s.matrix=this.matrix.toArray(),s.up=this.up.toArray(),this.pivot!==null&&(s.pivot=this.pivot.toArray()),this.morphTargetDictionary!==void 0&&(s.morphTargetDictionary=Object.assign({},this.morphTargetDictionary)),this.morphTargetInfluences!==void 0&&(s.morphTargetInfluences=this.morphTargetInfluences.slice()),this.isInstancedMesh&&(s.type="InstancedMesh",s.count=this.count,s.instanceMatrix=this.instanceMatrix.toJSON(),this.instanceColor!==null&&(s.instanceColor=this.instanceColor.toJSON())),this.isBatchedMesh&&(s.type="BatchedMesh",s.perObjectFrustumCulled=this.perObjectFrustumCulled,s.sortObjects=this.sortObjects,s.drawRanges=this._drawRanges,s.reservedRanges=this._reservedRanges,s.geometryInfo=this._geometryInfo.map(a=>({...a,boundingBox:a.boundingBox?a.boundingBox.toJSON():void 0,boundingSphere:a.boundingSphere?a.boundingSphere.toJSON():void 0})),s.instanceInfo=this._instanceInfo.map(a=>({...a})),s.availableInstanceIds=this._availableInstanceIds.slice(),s.availableGeometryIds=this._availableGeometryIds.slice(),s.nextIndexStart=this._nextIndexStart,s.nextVertexStart=this._nextVertexStart,s.geometryCount=this._geometryCount,s.maxInstanceCount=this._maxInstanceCount,s.maxVertexCount=this._maxVertexCount,s.maxIndexCount=this._maxIndexCount,s.geometryInitialized=this._geometryInitialized,s.matricesTexture=this._matricesTexture.toJSON(t),s.indirectTexture=this._indirectTexture.toJSON(t),this._colorsTexture!==null&&(s.colorsTexture=this._colorsTexture.toJSON(t)),this.boundingSphere!==null&&(s.boundingSphere=this.boundingSphere.toJSON()),this.boundingBox!==null&&(s.boundingBox=this.boundingBox.toJSON()));function r(a,l){return a[l.uuid]===void 0&&(a[l.uuid]=l.toJSON(t)),l.uuid}if(this.isScene)this.background&&(this.background.isColor?s.background=this.background.toJSON():this.background.isTexture&&(s.background=this.background.toJSON(t).uuid)),this.environment&&this.environment.isTexture&&this.environment.isRenderTargetTexture!==!0&&(s.environment=this.environment.toJSON(t).uuid);else if(this.isMesh||this.isLine||this.isPoints){s.geometry=r(t.geometries,this.geometry);let a=this.geometry.parameters;if(a!==void 0&&a.shapes!==void 0){let l=a.shapes;if(Array.isArray(l))for(let c=0,h=l.length;c<h;c++){let u=l[c];r(t.shapes,u)}else r(t.shapes,l)}}if(this.isSkinnedMesh&&(s.bindMode=this.bindMode,s.bindMatrix=this.bindMatrix.toArray(),this.skeleton!==void 0&&(r(t.skeletons,this.skeleton),s.skeleton=this.skeleton.uuid)),this.material!==void 0)if(Array.isArray(this.material)){let a=[];for(let l=0,c=this.material.length;l<c;l++)a.push(r(t.materials,this.material[l]));s.material=a}else s.material=r(t.materials,this.material);if(this.children.length>0){s.children=[];for(let a=0;a<this.children.length;a++)s.children.push(this.children[a].toJSON(t).object)}if(this.animations.length>0){s.animations=[];for(let a=0;a<this.animations.length;a++){let l=this.animations[a];s.animations.push(r(t.animations,l))}}if(e){let a=o(t.geometries),l=o(t.materials),c=o(t.textures),h=o(t.images),u=o(t.shapes),d=o(t.skeletons),f=o(t.animations),p=o(t.nodes);a.length>0&&(n.geometries=a),l.length>0&&(n.materials=l),c.length>0&&(n.textures=c),h.length>0&&(n.images=h),u.length>0&&(n.shapes=u),d.length>0&&(n.skeletons=d),f.length>0&&(n.animations=f),p.length>0&&(n.nodes=p)}return n.object=s,n;function o(a){let l=[];for(let c in a){let h=a[c];delete h.metadata,l.push(h)}return l}}clone(t){return new this.constructor().copy(this,t)}copy(t,e=!0){if(this.name=t.name,this.up.copy(t.up),this.position.copy(t.position),this.rotation.order=t.rotation.order,this.quaternion.copy(t.quaternion),this.scale.copy(t.scale),this.pivot=t.pivot!==null?t.pivot.clone():null,this.matrix.copy(t.matrix),this.matrixWorld.copy(t.matrixWorld),this.matrixAutoUpdate=t.matrixAutoUpdate,this.matrixWorldAutoUpdate=t.matrixWorldAutoUpdate,this.matrixWorldNeedsUpdate=t.matrixWorldNeedsUpdate,this.layers.mask=t.layers.mask,this.visible=t.visible,this.castShadow=t.castShadow,this.receiveShadow=t.receiveShadow,this.frustumCulled=t.frustumCulled,this.renderOrder=t.renderOrder,this.static=t.static,this.animations=t.animations.slice(),this.userData=JSON.parse(JSON.stringify(t.userData)),e===!0)for(let n=0;n<t.children.length;n++){let s=t.children[n];this.add(s.clone())}return this}dispose(){this.dispatchEvent({type:"dispose"})}};pi.DEFAULT_UP=new B(0,1,0);pi.DEFAULT_MATRIX_AUTO_UPDATE=!0;pi.DEFAULT_MATRIX_WORLD_AUTO_UPDATE=!0;var Sr=class extends pi{constructor(){super(),this.isGroup=!0,this.type="Group"}},LS={type:"move"},ko=class{constructor(){this._targetRay=null,this._grip=null,this._hand=null}getHandSpace(){return this._hand===null&&(this._hand=new Sr,this._hand.matrixAutoUpdate=!1,this._hand.visible=!1,this._hand.joints={},this._hand.inputState={pinching:!1}),this._hand}getTargetRaySpace(){return this._targetRay===null&&(this._targetRay=new Sr,this._targetRay.matrixAutoUpdate=!1,this._targetRay.visible=!1,this._targetRay.hasLinearVelocity=!1,this._targetRay.linearVelocity=new B,this._targetRay.hasAngularVelocity=!1,this._targetRay.angularVelocity=new B),this._targetRay}getGripSpace(){return this._grip===null&&(this._grip=new Sr,this._grip.matrixAutoUpdate=!1,this._grip.visible=!1,this._grip.hasLinearVelocity=!1,this._grip.linearVelocity=new B,this._grip.hasAngularVelocity=!1,this._grip.angularVelocity=new B,this._grip.eventsEnabled=!1),this._grip}dispatchEvent(t){return this._targetRay!==null&&this._targetRay.dispatchEvent(t),this._grip!==null&&this._grip.dispatchEvent(t),this._hand!==null&&this._hand.dispatchEvent(t),this}connect(t){if(t&&t.hand){let e=this._hand;if(e)for(let n of t.hand.values())this._getHandJoint(e,n)}return this.dispatchEvent({type:"connected",data:t}),this}disconnect(t){return this.dispatchEvent({type:"disconnected",data:t}),this._targetRay!==null&&(this._targetRay.visible=!1),this._grip!==null&&(this._grip.visible=!1),this._hand!==null&&(this._hand.visible=!1),this}update(t,e,n){let s=null,r=null,o=null,a=this._targetRay,l=this._grip,c=this._hand;if(t&&e.session.visibilityState!=="visible-blurred"){if(c&&t.hand){o=!0;for(let y of t.hand.values()){let m=e.getJointPose(y,n),g=this._getHandJoint(c,y);m!==null&&(g.matrix.fromArray(m.transform.matrix),g.matrix.decompose(g.position,g.quaternion,g.scale),g.matrixWorldNeedsUpdate=!0,g.jointRadius=m.radius),g.visible=m!==null}let h=c.joints["index-finger-tip"],u=c.joints["thumb-tip"],d=h.position.distanceTo(u.position),f=.02,p=.005;c.inputState.pinching&&d>f+p?(c.inputState.pinching=!1,this.dispatchEvent({type:"pinchend",handedness:t.handedness,target:this})):!c.inputState.pinching&&d<=f-p&&(c.inputState.pinching=!0,this.dispatchEvent({type:"pinchstart",handedness:t.handedness,target:this}))}else l!==null&&t.gripSpace&&(r=e.getPose(t.gripSpace,n),r!==null&&(l.matrix.fromArray(r.transform.matrix),l.matrix.decompose(l.position,l.quaternion,l.scale),l.matrixWorldNeedsUpdate=!0,r.linearVelocity?(l.hasLinearVelocity=!0,l.linearVelocity.copy(r.linearVelocity)):l.hasLinearVelocity=!1,r.angularVelocity?(l.hasAngularVelocity=!0,l.angularVelocity.copy(r.angularVelocity)):l.hasAngularVelocity=!1,l.eventsEnabled&&l.dispatchEvent({type:"gripUpdated",data:t,target:this})));a!==null&&(s=e.getPose(t.targetRaySpace,n),s===null&&r!==null&&(s=r),s!==null&&(a.matrix.fromArray(s.transform.matrix),a.matrix.decompose(a.position,a.quaternion,a.scale),a.matrixWorldNeedsUpdate=!0,s.linearVelocity?(a.hasLinearVelocity=!0,a.linearVelocity.copy(s.linearVelocity)):a.hasLinearVelocity=!1,s.angularVelocity?(a.hasAngularVelocity=!0,a.angularVelocity.copy(s.angularVelocity)):a.hasAngularVelocity=!1,this.dispatchEvent(LS)))}return a!==null&&(a.visible=s!==null),l!==null&&(l.visible=r!==null),c!==null&&(c.visible=o!==null),this}_getHandJoint(t,e){if(t.joints[e.jointName]===void 0){let n=new Sr;n.matrixAutoUpdate=!1,n.visible=!1,t.joints[e.jointName]=n,t.add(n)}return t.joints[e.jointName]}},b_={aliceblue:15792383,antiquewhite:16444375,aqua:65535,aquamarine:8388564,azure:15794175,beige:16119260,bisque:16770244,black:0,blanchedalmond:16772045,blue:255,blueviolet:9055202,brown:10824234,burlywood:14596231,cadetblue:6266528,chartreuse:8388352,chocolate:13789470,coral:16744272,cornflowerblue:6591981,cornsilk:16775388,crimson:14423100,cyan:65535,darkblue:139,darkcyan:35723,darkgoldenrod:12092939,darkgray:11119017,darkgreen:25600,darkgrey:11119017,darkkhaki:12433259,darkmagenta:9109643,darkolivegreen:5597999,darkorange:16747520,darkorchid:10040012,darkred:9109504,darksalmon:15308410,darkseagreen:9419919,darkslateblue:4734347,darkslategray:3100495,darkslategrey:3100495,darkturquoise:52945,darkviolet:9699539,deeppink:16716947,deepskyblue:49151,dimgray:6908265,dimgrey:6908265,dodgerblue:2003199,firebrick:11674146,floralwhite:16775920,forestgreen:2263842,fuchsia:16711935,gainsboro:14474460,ghostwhite:16316671,gold:16766720,goldenrod:14329120,gray:8421504,green:32768,greenyellow:11403055,grey:8421504,honeydew:15794160,hotpink:16738740,indianred:13458524,indigo:4915330,ivory:16777200,khaki:15787660,lavender:15132410,lavenderblush:16773365,lawngreen:8190976,lemonchiffon:16775885,lightblue:11393254,lightcoral:15761536,lightcyan:14745599,lightgoldenrodyellow:16448210,lightgray:13882323,lightgreen:9498256,lightgrey:13882323,lightpink:16758465,lightsalmon:16752762,lightseagreen:2142890,lightskyblue:8900346,lightslategray:7833753,lightslategrey:7833753,lightsteelblue:11584734,lightyellow:16777184,lime:65280,limegreen:3329330,linen:16445670,magenta:16711935,maroon:8388608,mediumaquamarine:6737322,mediumblue:205,mediumorchid:12211667,mediumpurple:9662683,mediumseagreen:3978097,mediumslateblue:8087790,mediumspringgreen:64154,mediumturquoise:4772300,mediumvioletred:13047173,midnightblue:1644912,mintcream:16121850,mistyrose:16770273,moccasin:16770229,navajowhite:16768685,navy:128,oldlace:16643558,olive:8421376,olivedrab:7048739,orange:16753920,orangered:16729344,orchid:14315734,palegoldenrod:15657130,palegreen:10025880,paleturquoise:11529966,palevioletred:14381203,papayawhip:16773077,peachpuff:16767673,peru:13468991,pink:16761035,plum:14524637,powderblue:11591910,purple:8388736,rebeccapurple:6697881,red:16711680,rosybrown:12357519,royalblue:4286945,saddlebrown:9127187,salmon:16416882,sandybrown:16032864,seagreen:3050327,seashell:16774638,sienna:10506797,silver:12632256,skyblue:8900331,slateblue:6970061,slategray:7372944,slategrey:7372944,snow:16775930,springgreen:65407,steelblue:4620980,tan:13808780,teal:32896,thistle:14204888,tomato:16737095,turquoise:4251856,violet:15631086,wheat:16113331,white:16777215,whitesmoke:16119285,yellow:16776960,yellowgreen:10145074},Zs={h:0,s:0,l:0},Tc={h:0,s:0,l:0};function sf(i,t,e){return e<0&&(e+=1),e>1&&(e-=1),e<1/6?i+(t-i)*6*e:e<1/2?t:e<2/3?i+(t-i)*6*(2/3-e):i}var Ae=class{constructor(t,e,n){return this.isColor=!0,this.r=1,this.g=1,this.b=1,this.set(t,e,n)}set(t,e,n){if(e===void 0&&n===void 0){let s=t;s&&s.isColor?this.copy(s):typeof s=="number"?this.setHex(s):typeof s=="string"&&this.setStyle(s)}else this.setRGB(t,e,n);return this}setScalar(t){return this.r=t,this.g=t,this.b=t,this}setHex(t,e=hi){return t=Math.floor(t),this.r=(t>>16&255)/255,this.g=(t>>8&255)/255,this.b=(t&255)/255,Me.colorSpaceToWorking(this,e),this}setRGB(t,e,n,s=Me.workingColorSpace){return this.r=t,this.g=e,this.b=n,Me.colorSpaceToWorking(this,s),this}setHSL(t,e,n,s=Me.workingColorSpace){if(t=rp(t,1),e=xe(e,0,1),n=xe(n,0,1),e===0)this.r=this.g=this.b=n;else{let r=n<=.5?n*(1+e):n+e-n*e,o=2*n-r;this.r=sf(o,r,t+1/3),this.g=sf(o,r,t),this.b=sf(o,r,t-1/3)}return Me.colorSpaceToWorking(this,s),this}setStyle(t,e=hi){function n(r){r!==void 0&&parseFloat(r)<1&&ee("Color: Alpha component of "+t+" will be ignored.")}let s;if(s=/^(\w+)\(([^\)]*)\)/.exec(t)){let r,o=s[1],a=s[2];switch(o){case"rgb":case"rgba":if(r=/^\s*(\d+)\s*,\s*(\d+)\s*,\s*(\d+)\s*(?:,\s*(\d+(?:\.\d+)?|\.\d+)\s*)?$/.exec(a))return n(r[4]),this.setRGB(Math.min(255,parseInt(r[1],10))/255,Math.min(255,parseInt(r[2],10))/255,Math.min(255,parseInt(r[3],10))/255,e);if(r=/^\s*(\d+(?:\.\d+)?|\.\d+)\%\s*,\s*(\d+(?:\.\d+)?|\.\d+)\%\s*,\s*(\d+(?:\.\d+)?|\.\d+)\%\s*(?:,\s*(\d+(?:\.\d+)?|\.\d+)\s*)?$/.exec(a))return n(r[4]),this.setRGB(Math.min(100,parseFloat(r[1]))/100,Math.min(100,parseFloat(r[2]))/100,Math.min(100,parseFloat(r[3]))/100,e);break;case"hsl":case"hsla":if(r=/^\s*([+-]?(?:\d+(?:\.\d+)?|\.\d+))\s*,\s*(\d+(?:\.\d+)?|\.\d+)\%\s*,\s*(\d+(?:\.\d+)?|\.\d+)\%\s*(?:,\s*(\d+(?:\.\d+)?|\.\d+)\s*)?$/.exec(a))return n(r[4]),this.setHSL(parseFloat(r[1])/360,parseFloat(r[2])/100,parseFloat(r[3])/100,e);break;default:ee("Color: Unknown color model "+t)}}else if(s=/^\#([A-Fa-f\d]+)$/.exec(t)){let r=s[1],o=r.length;if(o===3)return this.setRGB(parseInt(r.charAt(0),16)/15,parseInt(r.charAt(1),16)/15,parseInt(r.charAt(2),16)/15,e);if(o===6)return this.setHex(parseInt(r,16),e);ee("Color: Invalid hex color "+t)}else if(t&&t.length>0)return this.setColorName(t,e);return this}setColorName(t,e=hi){let n=b_[t.toLowerCase()];return n!==void 0?this.setHex(n,e):ee("Color: Unknown color "+t),this}clone(){return new this.constructor(this.r,this.g,this.b)}copy(t){return this.r=t.r,this.g=t.g,this.b=t.b,this}copySRGBToLinear(t){return this.r=Ps(t.r),this.g=Ps(t.g),this.b=Ps(t.b),this}copyLinearToSRGB(t){return this.r=Io(t.r),this.g=Io(t.g),this.b=Io(t.b),this}convertSRGBToLinear(){return this.copySRGBToLinear(this),this}convertLinearToSRGB(){return this.copyLinearToSRGB(this),this}getHex(t=hi){return Me.workingToColorSpace(Bn.copy(this),t),Math.round(xe(Bn.r*255,0,255))*65536+Math.round(xe(Bn.g*255,0,255))*256+Math.round(xe(Bn.b*255,0,255))}getHexString(t=hi){return("000000"+this.getHex(t).toString(16)).slice(-6)}getHSL(t,e=Me.workingColorSpace){Me.workingToColorSpace(Bn.copy(this),e);let n=Bn.r,s=Bn.g,r=Bn.b,o=Math.max(n,s,r),a=Math.min(n,s,r),l,c,h=(a+o)/2;if(a===o)l=0,c=0;else{let u=o-a;switch(c=h<=.5?u/(o+a):u/(2-o-a),o){case n:l=(s-r)/u+(s<r?6:0);break;case s:l=(r-n)/u+2;break;case r:l=(n-s)/u+4;break}l/=6}return t.h=l,t.s=c,t.l=h,t}getRGB(t,e=Me.workingColorSpace){return Me.workingToColorSpace(Bn.copy(this),e),t.r=Bn.r,t.g=Bn.g,t.b=Bn.b,t}getStyle(t=hi){Me.workingToColorSpace(Bn.copy(this),t);let e=Bn.r,n=Bn.g,s=Bn.b;return t!==hi?`color(${t} ${e.toFixed(3)} ${n.toFixed(3)} ${s.toFixed(3)})`:`rgb(${Math.round(e*255)},${Math.round(n*255)},${Math.round(s*255)})`}offsetHSL(t,e,n){return this.getHSL(Zs),this.setHSL(Zs.h+t,Zs.s+e,Zs.l+n)}add(t){return this.r+=t.r,this.g+=t.g,this.b+=t.b,this}addColors(t,e){return this.r=t.r+e.r,this.g=t.g+e.g,this.b=t.b+e.b,this}addScalar(t){return this.r+=t,this.g+=t,this.b+=t,this}sub(t){return this.r=Math.max(0,this.r-t.r),this.g=Math.max(0,this.g-t.g),this.b=Math.max(0,this.b-t.b),this}multiply(t){return this.r*=t.r,this.g*=t.g,this.b*=t.b,this}multiplyScalar(t){return this.r*=t,this.g*=t,this.b*=t,this}lerp(t,e){return this.r+=(t.r-this.r)*e,this.g+=(t.g-this.g)*e,this.b+=(t.b-this.b)*e,this}lerpColors(t,e,n){return this.r=t.r+(e.r-t.r)*n,this.g=t.g+(e.g-t.g)*n,this.b=t.b+(e.b-t.b)*n,this}lerpHSL(t,e){this.getHSL(Zs),t.getHSL(Tc);let n=Pa(Zs.h,Tc.h,e),s=Pa(Zs.s,Tc.s,e),r=Pa(Zs.l,Tc.l,e);return this.setHSL(n,s,r),this}setFromVector3(t){return this.r=t.x,this.g=t.y,this.b=t.z,this}applyMatrix3(t){let e=this.r,n=this.g,s=this.b,r=t.elements;return this.r=r[0]*e+r[3]*n+r[6]*s,this.g=r[1]*e+r[4]*n+r[7]*s,this.b=r[2]*e+r[5]*n+r[8]*s,this}equals(t){return t.r===this.r&&t.g===this.g&&t.b===this.b}fromArray(t,e=0){return this.r=t[e],this.g=t[e+1],this.b=t[e+2],this}toArray(t=[],e=0){return t[e]=this.r,t[e+1]=this.g,t[e+2]=this.b,t}fromBufferAttribute(t,e){return this.r=t.getX(e),this.g=t.getY(e),this.b=t.getZ(e),this}toJSON(){return this.getHex()}*[Symbol.iterator](){yield this.r,yield this.g,yield this.b}},Bn=new Ae;Ae.NAMES=b_;var za=class extends pi{constructor(){super(),this.isScene=!0,this.type="Scene",this.background=null,this.environment=null,this.fog=null,this.backgroundBlurriness=0,this.backgroundIntensity=1,this.backgroundRotation=new Qs,this.environmentIntensity=1,this.environmentRotation=new Qs,this.overrideMaterial=null,typeof __THREE_DEVTOOLS__<"u"&&__THREE_DEVTOOLS__.dispatchEvent(new CustomEvent("observe",{detail:this}))}copy(t,e){return super.copy(t,e),this.background=t.background!==null?t.background.clone():null,this.environment=t.environment!==null?t.environment.clone():null,this.fog=t.fog!==null?t.fog.clone():null,this.backgroundBlurriness=t.backgroundBlurriness,this.backgroundIntensity=t.backgroundIntensity,this.backgroundRotation.copy(t.backgroundRotation),this.environmentIntensity=t.environmentIntensity,this.environmentRotation.copy(t.environmentRotation),this.overrideMaterial=t.overrideMaterial!==null?t.overrideMaterial.clone():null,this.matrixAutoUpdate=t.matrixAutoUpdate,this}toJSON(t){let e=super.toJSON(t);return this.fog!==null&&(e.object.fog=this.fog.toJSON()),e.object.backgroundBlurriness=this.backgroundBlurriness,e.object.backgroundIntensity=this.backgroundIntensity,e.object.backgroundRotation=this.backgroundRotation.toArray(),e.object.environmentIntensity=this.environmentIntensity,e.object.environmentRotation=this.environmentRotation.toArray(),e}},Fi=new B,Ts=new B,rf=new B,Es=new B,bo=new B,So=new B,v0=new B,of=new B,af=new B,lf=new B,cf=new nn,hf=new nn,uf=new nn,Rs=class i{constructor(t=new B,e=new B,n=new B){this.a=t,this.b=e,this.c=n}static getNormal(t,e,n,s){s.subVectors(n,e),Fi.subVectors(t,e),s.cross(Fi);let r=s.lengthSq();return r>0?s.multiplyScalar(1/Math.sqrt(r)):s.set(0,0,0)}static getBarycoord(t,e,n,s,r){Fi.subVectors(s,e),Ts.subVectors(n,e),rf.subVectors(t,e);let o=Fi.dot(Fi),a=Fi.dot(Ts),l=Fi.dot(rf),c=Ts.dot(Ts),h=Ts.dot(rf),u=o*c-a*a;if(u===0)return r.set(0,0,0),null;let d=1/u,f=(c*l-a*h)*d,p=(o*h-a*l)*d;return r.set(1-f-p,p,f)}static containsPoint(t,e,n,s){return this.getBarycoord(t,e,n,s,Es)===null?!1:Es.x>=0&&Es.y>=0&&Es.x+Es.y<=1}static getInterpolation(t,e,n,s,r,o,a,l){return this.getBarycoord(t,e,n,s,Es)===null?(l.x=0,l.y=0,"z"in l&&(l.z=0),"w"in l&&(l.w=0),null):(l.setScalar(0),l.addScaledVector(r,Es.x),l.addScaledVector(o,Es.y),l.addScaledVector(a,Es.z),l)}static getInterpolatedAttribute(t,e,n,s,r,o){return cf.setScalar(0),hf.setScalar(0),uf.setScalar(0),cf.fromBufferAttribute(t,e),hf.fromBufferAttribute(t,n),uf.fromBufferAttribute(t,s),o.setScalar(0),o.addScaledVector(cf,r.x),o.addScaledVector(hf,r.y),o.addScaledVector(uf,r.z),o}static isFrontFacing(t,e,n,s){return Fi.subVectors(n,e),Ts.subVectors(t,e),Fi.cross(Ts).dot(s)<0}set(t,e,n){return this.a.copy(t),this.b.copy(e),this.c.copy(n),this}setFromPointsAndIndices(t,e,n,s){return this.a.copy(t[e]),this.b.copy(t[n]),this.c.copy(t[s]),this}setFromAttributeAndIndices(t,e,n,s){return this.a.fromBufferAttribute(t,e),this.b.fromBufferAttribute(t,n),this.c.fromBufferAttribute(t,s),this}clone(){return new this.constructor().copy(this)}copy(t){return this.a.copy(t.a),this.b.copy(t.b),this.c.copy(t.c),this}getArea(){return Fi.subVectors(this.c,this.b),Ts.subVectors(this.a,this.b),Fi.cross(Ts).length()*.5}getMidpoint(t){return t.addVectors(this.a,this.b).add(this.c).multiplyScalar(1/3)}getNormal(t){return i.getNormal(this.a,this.b,this.c,t)}getPlane(t){return t.setFromCoplanarPoints(this.a,this.b,this.c)}getBarycoord(t,e){return i.getBarycoord(t,this.a,this.b,this.c,e)}getInterpolation(t,e,n,s,r){return i.getInterpolation(t,this.a,this.b,this.c,e,n,s,r)}containsPoint(t){return i.containsPoint(t,this.a,this.b,this.c)}isFrontFacing(t){return i.isFrontFacing(this.a,this.b,this.c,t)}intersectsBox(t){return t.intersectsTriangle(this)}closestPointToPoint(t,e){let n=this.a,s=this.b,r=this.c,o,a;bo.subVectors(s,n),So.subVectors(r,n),of.subVectors(t,n);let l=bo.dot(of),c=So.dot(of);if(l<=0&&c<=0)return e.copy(n);af.subVectors(t,s);let h=bo.dot(af),u=So.dot(af);if(h>=0&&u<=h)return e.copy(s);let d=l*u-h*c;if(d<=0&&l>=0&&h<=0&&l-h>0)return o=l/(l-h),e.copy(n).addScaledVector(bo,o);lf.subVectors(t,r);let f=bo.dot(lf),p=So.dot(lf);if(p>=0&&f<=p)return e.copy(r);let y=f*c-l*p;if(y<=0&&c>=0&&p<=0)return a=c/(c-p),e.copy(n).addScaledVector(So,a);let m=h*p-f*u;if(m<=0&&u-h>=0&&f-p>=0)return v0.subVectors(r,s),a=(u-h)/(u-h+(f-p)),e.copy(s).addScaledVector(v0,a);let g=1/(m+y+d);return o=y*g,a=d*g,e.copy(n).addScaledVector(bo,o).addScaledVector(So,a)}equals(t){return t.a.equals(this.a)&&t.b.equals(this.b)&&t.c.equals(this.c)}},tr=class{constructor(t=new B(1/0,1/0,1/0),e=new B(-1/0,-1/0,-1/0)){this.isBox3=!0,this.min=t,this.max=e}set(t,e){return this.min.copy(t),this.max.copy(e),this}setFromArray(t){this.makeEmpty();for(let e=0,n=t.length;e<n;e+=3)this.expandByPoint(Bi.fromArray(t,e));return this}setFromBufferAttribute(t){this.makeEmpty();for(let e=0,n=t.count;e<n;e++)this.expandByPoint(Bi.fromBufferAttribute(t,e));return this}setFromPoints(t){this.makeEmpty();for(let e=0,n=t.length;e<n;e++)this.expandByPoint(t[e]);return this}setFromCenterAndSize(t,e){let n=Bi.copy(e).multiplyScalar(.5);return this.min.copy(t).sub(n),this.max.copy(t).add(n),this}setFromObject(t,e=!1){return this.makeEmpty(),this.expandByObject(t,e)}clone(){return new this.constructor().copy(this)}copy(t){return this.min.copy(t.min),this.max.copy(t.max),this}makeEmpty(){return this.min.x=this.min.y=this.min.z=1/0,this.max.x=this.max.y=this.max.z=-1/0,this}isEmpty(){return this.max.x<this.min.x||this.max.y<this.min.y||this.max.z<this.min.z}getCenter(t){return this.isEmpty()?t.set(0,0,0):t.addVectors(this.min,this.max).multiplyScalar(.5)}getSize(t){return this.isEmpty()?t.set(0,0,0):t.subVectors(this.max,this.min)}expandByPoint(t){return this.min.min(t),this.max.max(t),this}expandByVector(t){return this.min.sub(t),this.max.add(t),this}expandByScalar(t){return this.min.addScalar(-t),this.max.addScalar(t),this}expandByObject(t,e=!1){t.updateWorldMatrix(!1,!1);let n=t.geometry;if(n!==void 0){let r=n.getAttribute("position");if(e===!0&&r!==void 0&&t.isInstancedMesh!==!0&&t.isBatchedMesh!==!0)for(let o=0,a=r.count;o<a;o++)t.isMesh===!0?t.getVertexPosition(o,Bi):Bi.fromBufferAttribute(r,o),Bi.applyMatrix4(t.matrixWorld),this.expandByPoint(Bi);else t.boundingBox!==void 0?(t.boundingBox===null&&t.computeBoundingBox(),Ec.copy(t.boundingBox)):(n.boundingBox===null&&n.computeBoundingBox(),Ec.copy(n.boundingBox)),Ec.applyMatrix4(t.matrixWorld),this.union(Ec)}let s=t.children;for(let r=0,o=s.length;r<o;r++)this.expandByObject(s[r],e);return this}containsPoint(t){return t.x>=this.min.x&&t.x<=this.max.x&&t.y>=this.min.y&&t.y<=this.max.y&&t.z>=this.min.z&&t.z<=this.max.z}containsBox(t){return this.min.x<=t.min.x&&t.max.x<=this.max.x&&this.min.y<=t.min.y&&t.max.y<=this.max.y&&this.min.z<=t.min.z&&t.max.z<=this.max.z}getParameter(t,e){return e.set((t.x-this.min.x)/(this.max.x-this.min.x),(t.y-this.min.y)/(this.max.y-this.min.y),(t.z-this.min.z)/(this.max.z-this.min.z))}intersectsBox(t){return t.max.x>=this.min.x&&t.min.x<=this.max.x&&t.max.y>=this.min.y&&t.min.y<=this.max.y&&t.max.z>=this.min.z&&t.min.z<=this.max.z}intersectsSphere(t){return this.clampPoint(t.center,Bi),Bi.distanceToSquared(t.center)<=t.radius*t.radius}intersectsPlane(t){let e,n;return t.normal.x>0?(e=t.normal.x*this.min.x,n=t.normal.x*this.max.x):(e=t.normal.x*this.max.x,n=t.normal.x*this.min.x),t.normal.y>0?(e+=t.normal.y*this.min.y,n+=t.normal.y*this.max.y):(e+=t.normal.y*this.max.y,n+=t.normal.y*this.min.y),t.normal.z>0?(e+=t.normal.z*this.min.z,n+=t.normal.z*this.max.z):(e+=t.normal.z*this.max.z,n+=t.normal.z*this.min.z),e<=-t.constant&&n>=-t.constant}intersectsTriangle(t){if(this.isEmpty())return!1;this.getCenter(Ta),Ac.subVectors(this.max,Ta),Mo.subVectors(t.a,Ta),wo.subVectors(t.b,Ta),To.subVectors(t.c,Ta),Ks.subVectors(wo,Mo),Js.subVectors(To,wo),yr.subVectors(Mo,To);let e=[0,-Ks.z,Ks.y,0,-Js.z,Js.y,0,-yr.z,yr.y,Ks.z,0,-Ks.x,Js.z,0,-Js.x,yr.z,0,-yr.x,-Ks.y,Ks.x,0,-Js.y,Js.x,0,-yr.y,yr.x,0];return!df(e,Mo,wo,To,Ac)||(e=[1,0,0,0,1,0,0,0,1],!df(e,Mo,wo,To,Ac))?!1:(Cc.crossVectors(Ks,Js),e=[Cc.x,Cc.y,Cc.z],df(e,Mo,wo,To,Ac))}clampPoint(t,e){return e.copy(t).clamp(this.min,this.max)}distanceToPoint(t){return this.clampPoint(t,Bi).distanceTo(t)}getBoundingSphere(t){return this.isEmpty()?t.makeEmpty():(this.getCenter(t.center),t.radius=this.getSize(Bi).length()*.5),t}intersect(t){return this.min.max(t.min),this.max.min(t.max),this.isEmpty()&&this.makeEmpty(),this}union(t){return this.min.min(t.min),this.max.max(t.max),this}applyMatrix4(t){return this.isEmpty()?this:(As[0].set(this.min.x,this.min.y,this.min.z).applyMatrix4(t),As[1].set(this.min.x,this.min.y,this.max.z).applyMatrix4(t),As[2].set(this.min.x,this.max.y,this.min.z).applyMatrix4(t),As[3].set(this.min.x,this.max.y,this.max.z).applyMatrix4(t),As[4].set(this.max.x,this.min.y,this.min.z).applyMatrix4(t),As[5].set(this.max.x,this.min.y,this.max.z).applyMatrix4(t),As[6].set(this.max.x,this.max.y,this.min.z).applyMatrix4(t),As[7].set(this.max.x,this.max.y,this.max.z).applyMatrix4(t),this.setFromPoints(As),this)}translate(t){return this.min.add(t),this.max.add(t),this}equals(t){return t.min.equals(this.min)&&t.max.equals(this.max)}toJSON(){return{min:this.min.toArray(),max:this.max.toArray()}}fromJSON(t){return this.min.fromArray(t.min),this.max.fromArray(t.max),this}},As=[new B,new B,new B,new B,new B,new B,new B,new B],Bi=new B,Ec=new tr,Mo=new B,wo=new B,To=new B,Ks=new B,Js=new B,yr=new B,Ta=new B,Ac=new B,Cc=new B,xr=new B;function df(i,t,e,n,s){for(let r=0,o=i.length-3;r<=o;r+=3){xr.fromArray(i,r);let a=s.x*Math.abs(xr.x)+s.y*Math.abs(xr.y)+s.z*Math.abs(xr.z),l=t.dot(xr),c=e.dot(xr),h=n.dot(xr);if(Math.max(-Math.max(l,c,h),Math.min(l,c,h))>a)return!1}return!0}var _n=new B,Rc=new gt,DS=0,Yn=class extends zi{constructor(t,e,n=!1){if(super(),Array.isArray(t))throw new TypeError("THREE.BufferAttribute: array should be a Typed Array.");this.isBufferAttribute=!0,Object.defineProperty(this,"id",{value:DS++}),this.name="",this.array=t,this.itemSize=e,this.count=t!==void 0?t.length/e:0,this.normalized=n,this.usage=p_,this.updateRanges=[],this.gpuType=Hi,this.version=0,this._normalizationScale=t!==void 0?ap(t):void 0}onUploadCallback(){}set needsUpdate(t){t===!0&&this.version++}setUsage(t){return this.usage=t,this}addUpdateRange(t,e){this.updateRanges.push({start:t,count:e})}clearUpdateRanges(){this.updateRanges.length=0}copy(t){return this.name=t.name,this.array=new t.array.constructor(t.array),this.itemSize=t.itemSize,this.count=t.count,this.normalized=t.normalized,this.usage=t.usage,this.gpuType=t.gpuType,this._normalizationScale=t._normalizationScale,this}copyAt(t,e,n){t*=this.itemSize,n*=e.itemSize;for(let s=0,r=this.itemSize;s<r;s++)this.array[t+s]=e.array[n+s];return this}copyArray(t){return this.array.set(t),this}applyMatrix3(t){if(this.itemSize===2)for(let e=0,n=this.count;e<n;e++)Rc.fromBufferAttribute(this,e),Rc.applyMatrix3(t),this.setXY(e,Rc.x,Rc.y);else if(this.itemSize===3)for(let e=0,n=this.count;e<n;e++)_n.fromBufferAttribute(this,e),_n.applyMatrix3(t),this.setXYZ(e,_n.x,_n.y,_n.z);return this}applyMatrix4(t){for(let e=0,n=this.count;e<n;e++)_n.fromBufferAttribute(this,e),_n.applyMatrix4(t),this.setXYZ(e,_n.x,_n.y,_n.z);return this}applyNormalMatrix(t){for(let e=0,n=this.count;e<n;e++)_n.fromBufferAttribute(this,e),_n.applyNormalMatrix(t),this.setXYZ(e,_n.x,_n.y,_n.z);return this}transformDirection(t){for(let e=0,n=this.count;e<n;e++)_n.fromBufferAttribute(this,e),_n.transformDirection(t),this.setXYZ(e,_n.x,_n.y,_n.z);return this}set(t,e=0){return this.array.set(t,e),this}getComponent(t,e){let n=this.array[t*this.itemSize+e];return this.normalized&&(n=this._denormalize(n)),n}setComponent(t,e,n){return this.normalized&&(n=this._normalize(n)),this.array[t*this.itemSize+e]=n,this}getX(t){let e=this.array[t*this.itemSize];return this.normalized&&(e=this._denormalize(e)),e}setX(t,e){return this.normalized&&(e=this._normalize(e)),this.array[t*this.itemSize]=e,this}getY(t){let e=this.array[t*this.itemSize+1];return this.normalized&&(e=this._denormalize(e)),e}setY(t,e){return this.normalized&&(e=this._normalize(e)),this.array[t*this.itemSize+1]=e,this}getZ(t){let e=this.array[t*this.itemSize+2];return this.normalized&&(e=this._denormalize(e)),e}setZ(t,e){return this.normalized&&(e=this._normalize(e)),this.array[t*this.itemSize+2]=e,this}getW(t){let e=this.array[t*this.itemSize+3];return this.normalized&&(e=this._denormalize(e)),e}setW(t,e){return this.normalized&&(e=this._normalize(e)),this.array[t*this.itemSize+3]=e,this}setXY(t,e,n){return t*=this.itemSize,this.normalized&&(e=this._normalize(e),n=this._normalize(n)),this.array[t+0]=e,this.array[t+1]=n,this}setXYZ(t,e,n,s){return t*=this.itemSize,this.normalized&&(e=this._normalize(e),n=this._normalize(n),s=this._normalize(s)),this.array[t+0]=e,this.array[t+1]=n,this.array[t+2]=s,this}setXYZW(t,e,n,s,r){return t*=this.itemSize,this.normalized&&(e=this._normalize(e),n=this._normalize(n),s=this._normalize(s),r=this._normalize(r)),this.array[t+0]=e,this.array[t+1]=n,this.array[t+2]=s,this.array[t+3]=r,this}onUpload(t){return this.onUploadCallback=t,this}clone(){return new this.constructor(this.array,this.itemSize).copy(this)}toJSON(){let t={itemSize:this.itemSize,type:this.array.constructor.name,array:Array.from(this.array),normalized:this.normalized};return t.name=this.name,t.usage=this.usage,t.gpuType=this.gpuType,t}dispose(){this.dispatchEvent({type:"dispose"})}_denormalize(t){let e=this._normalizationScale;return e!==void 0?Math.max(t/e,-1):x_(t,this.array)}_normalize(t){let e=this._normalizationScale;return e!==void 0?Math.round(t*e):v_(t,this.array)}};var Ga=class extends Yn{constructor(t,e,n){super(new Uint16Array(t),e,n)}};var Va=class extends Yn{constructor(t,e,n){super(new Uint32Array(t),e,n)}};var Ge=class extends Yn{constructor(t,e,n){super(new Float32Array(t),e,n)}},NS=new tr,Ea=new B,ff=new B,Ls=class{constructor(t=new B,e=-1){this.isSphere=!0,this.center=t,this.radius=e}set(t,e){return this.center.copy(t),this.radius=e,this}setFromPoints(t,e){let n=this.center;e!==void 0?n.copy(e):NS.setFromPoints(t).getCenter(n);let s=0;for(let r=0,o=t.length;r<o;r++)s=Math.max(s,n.distanceToSquared(t[r]));return this.radius=Math.sqrt(s),this}copy(t){return this.center.copy(t.center),this.radius=t.radius,this}isEmpty(){return this.radius<0}makeEmpty(){return this.center.set(0,0,0),this.radius=-1,this}containsPoint(t){return t.distanceToSquared(this.center)<=this.radius*this.radius}distanceToPoint(t){return t.distanceTo(this.center)-this.radius}intersectsSphere(t){let e=this.radius+t.radius;return t.center.distanceToSquared(this.center)<=e*e}intersectsBox(t){return t.intersectsSphere(this)}intersectsPlane(t){return Math.abs(t.distanceToPoint(this.center))<=this.radius}clampPoint(t,e){let n=this.center.distanceToSquared(t);return e.copy(t),n>this.radius*this.radius&&(e.sub(this.center).normalize(),e.multiplyScalar(this.radius).add(this.center)),e}getBoundingBox(t){return this.isEmpty()?(t.makeEmpty(),t):(t.set(this.center,this.center),t.expandByScalar(this.radius),t)}applyMatrix4(t){return this.center.applyMatrix4(t),this.radius=this.radius*t.getMaxScaleOnAxis(),this}translate(t){return this.center.add(t),this}expandByPoint(t){if(this.isEmpty())return this.center.copy(t),this.radius=0,this;Ea.subVectors(t,this.center);let e=Ea.lengthSq();if(e>this.radius*this.radius){let n=Math.sqrt(e),s=(n-this.radius)*.5;this.center.addScaledVector(Ea,s/n),this.radius+=s}return this}union(t){return t.isEmpty()?this:this.isEmpty()?(this.copy(t),this):(this.center.equals(t.center)===!0?this.radius=Math.max(this.radius,t.radius):(ff.subVectors(t.center,this.center).setLength(t.radius),this.expandByPoint(Ea.copy(t.center).add(ff)),this.expandByPoint(Ea.copy(t.center).sub(ff))),this)}equals(t){return t.center.equals(this.center)&&t.radius===this.radius}clone(){return new this.constructor().copy(this)}toJSON(){return{radius:this.radius,center:this.center.toArray()}}fromJSON(t){return this.radius=t.radius,this.center.fromArray(t.center),this}},US=0,Ti=new We,pf=new pi,Eo=new B,ci=new tr,Aa=new tr,Ln=new B,Sn=class i extends zi{constructor(){super(),this.isBufferGeometry=!0,Object.defineProperty(this,"id",{value:US++}),this.uuid=Lr(),this.name="",this.type="BufferGeometry",this.index=null,this.indirect=null,this.indirectOffset=0,this.attributes={},this.morphAttributes={},this.morphTargetsRelative=!1,this.groups=[],this.boundingBox=null,this.boundingSphere=null,this.drawRange={start:0,count:1/0},this.userData={},this._transformed=!1}getIndex(){return this.index}setIndex(t){return Array.isArray(t)?this.index=new(oS(t)?Va:Ga)(t,1):this.index=t,this}setIndirect(t,e=0){return this.indirect=t,this.indirectOffset=e,this}getIndirect(){return this.indirect}getAttribute(t){return this.attributes[t]}setAttribute(t,e){return this.attributes[t]=e,this}deleteAttribute(t){return delete this.attributes[t],this}hasAttribute(t){return this.attributes[t]!==void 0}addGroup(t,e,n=0){this.groups.push({start:t,count:e,materialIndex:n})}clearGroups(){this.groups=[]}setDrawRange(t,e){this.drawRange.start=t,this.drawRange.count=e}applyMatrix4(t){let e=this.attributes.position;e!==void 0&&(e.applyMatrix4(t),e.needsUpdate=!0);let n=this.attributes.normal;if(n!==void 0){let r=new de().getNormalMatrix(t);n.applyNormalMatrix(r),n.needsUpdate=!0}let s=this.attributes.tangent;return s!==void 0&&(s.transformDirection(t),s.needsUpdate=!0),this.boundingBox!==null&&this.computeBoundingBox(),this.boundingSphere!==null&&this.computeBoundingSphere(),this._transformed=!0,this}applyQuaternion(t){return Ti.makeRotationFromQuaternion(t),this.applyMatrix4(Ti),this}rotateX(t){return Ti.makeRotationX(t),this.applyMatrix4(Ti),this}rotateY(t){return Ti.makeRotationY(t),this.applyMatrix4(Ti),this}rotateZ(t){return Ti.makeRotationZ(t),this.applyMatrix4(Ti),this}translate(t,e,n){return Ti.makeTranslation(t,e,n),this.applyMatrix4(Ti),this}scale(t,e,n){return Ti.makeScale(t,e,n),this.applyMatrix4(Ti),this}lookAt(t){return pf.lookAt(t),pf.updateMatrix(),this.applyMatrix4(pf.matrix),this}center(){return this.computeBoundingBox(),this.boundingBox.getCenter(Eo).negate(),this.translate(Eo.x,Eo.y,Eo.z),this}setFromPoints(t){let e=this.getAttribute("position");if(e===void 0){let n=[];for(let s=0,r=t.length;s<r;s++){let o=t[s];n.push(o.x,o.y,o.z||0)}this.setAttribute("position",new Ge(n,3))}else{let n=Math.min(t.length,e.count);for(let s=0;s<n;s++){let r=t[s];e.setXYZ(s,r.x,r.y,r.z||0)}t.length>e.count&&ee("BufferGeometry: Buffer size too small for points data. Use .dispose() and create a new geometry."),e.needsUpdate=!0}return this}computeBoundingBox(){this.boundingBox===null&&(this.boundingBox=new tr);let t=this.attributes.position,e=this.morphAttributes.position;if(t&&t.isGLBufferAttribute){le("BufferGeometry.computeBoundingBox(): GLBufferAttribute requires a manual bounding box.",this),this.boundingBox.set(new B(-1/0,-1/0,-1/0),new B(1/0,1/0,1/0));return}if(t!==void 0){if(this.boundingBox.setFromBufferAttribute(t),e)for(let n=0,s=e.length;n<s;n++){let r=e[n];ci.setFromBufferAttribute(r),this.morphTargetsRelative?(Ln.addVectors(this.boundingBox.min,ci.min),this.boundingBox.expandByPoint(Ln),Ln.addVectors(this.boundingBox.max,ci.max),this.boundingBox.expandByPoint(Ln)):(this.boundingBox.expandByPoint(ci.min),this.boundingBox.expandByPoint(ci.max))}}else this.boundingBox.makeEmpty();(isNaN(this.boundingBox.min.x)||isNaN(this.boundingBox.min.y)||isNaN(this.boundingBox.min.z))&&le('BufferGeometry.computeBoundingBox(): Computed min/max have NaN values. The "position" attribute is likely to have NaN values.',this)}computeBoundingSphere(){this.boundingSphere===null&&(this.boundingSphere=new Ls);let t=this.attributes.position,e=this.morphAttributes.position;if(t&&t.isGLBufferAttribute){le("BufferGeometry.computeBoundingSphere(): GLBufferAttribute requires a manual bounding sphere.",this),this.boundingSphere.set(new B,1/0);return}if(t){let n=this.boundingSphere.center;if(ci.setFromBufferAttribute(t),e)for(let r=0,o=e.length;r<o;r++){let a=e[r];Aa.setFromBufferAttribute(a),this.morphTargetsRelative?(Ln.addVectors(ci.min,Aa.min),ci.expandByPoint(Ln),Ln.addVectors(ci.max,Aa.max),ci.expandByPoint(Ln)):(ci.expandByPoint(Aa.min),ci.expandByPoint(Aa.max))}ci.getCenter(n);let s=0;for(let r=0,o=t.count;r<o;r++)Ln.fromBufferAttribute(t,r),s=Math.max(s,n.distanceToSquared(Ln));if(e)for(let r=0,o=e.length;r<o;r++){let a=e[r],l=this.morphTargetsRelative;for(let c=0,h=a.count;c<h;c++)Ln.fromBufferAttribute(a,c),l&&(Eo.fromBufferAttribute(t,c),Ln.add(Eo)),s=Math.max(s,n.distanceToSquared(Ln))}this.boundingSphere.radius=Math.sqrt(s),isNaN(this.boundingSphere.radius)&&le('BufferGeometry.computeBoundingSphere(): Computed radius is NaN. The "position" attribute is likely to have NaN values.',this)}}computeTangents(){let t=this.index,e=this.attributes;if(t===null||e.position===void 0||e.normal===void 0||e.uv===void 0){le("BufferGeometry: .computeTangents() failed. Missing required attributes (index, position, normal or uv)");return}let n=e.position,s=e.normal,r=e.uv,o=this.getAttribute("tangent");(o===void 0||o.count!==n.count)&&(o=new Yn(new Float32Array(4*n.count),4),this.setAttribute("tangent",o));let a=[],l=[],c=new Uint8Array(n.count);for(let O=0;O<n.count;O++)a[O]=new B,l[O]=new B;let h=new B,u=new B,d=new B,f=new gt,p=new gt,y=new gt,m=new B,g=new B;function v(O,L,I){c[O]=c[L]=c[I]=1,h.fromBufferAttribute(n,O),u.fromBufferAttribute(n,L),d.fromBufferAttribute(n,I),f.fromBufferAttribute(r,O),p.fromBufferAttribute(r,L),y.fromBufferAttribute(r,I),u.sub(h),d.sub(h),p.sub(f),y.sub(f);let V=1/(p.x*y.y-y.x*p.y);isFinite(V)&&(m.copy(u).multiplyScalar(y.y).addScaledVector(d,-p.y).multiplyScalar(V),g.copy(d).multiplyScalar(p.x).addScaledVector(u,-y.x).multiplyScalar(V),a[O].add(m),a[L].add(m),a[I].add(m),l[O].add(g),l[L].add(g),l[I].add(g))}let E=this.groups;E.length===0&&(E=[{start:0,count:t.count}]);for(let O=0,L=E.length;O<L;++O){let I=E[O],V=I.start,W=I.count;for(let D=V,G=V+W;D<G;D+=3)v(t.getX(D+0),t.getX(D+1),t.getX(D+2))}let b=new B,C=new B,A=new B,_=new B;function T(O){A.fromBufferAttribute(s,O),_.copy(A);let L=a[O];b.copy(L),b.sub(A.multiplyScalar(A.dot(L))).normalize(),C.crossVectors(_,L);let V=C.dot(l[O])<0?-1:1;o.setXYZW(O,b.x,b.y,b.z,V)}for(let O=0,L=n.count;O<L;++O)c[O]&&T(O);this._transformed=!0}computeVertexNormals(){let t=this.index,e=this.getAttribute("position");if(e!==void 0){let n=this.getAttribute("normal");if(n===void 0||n.count!==e.count)n=new Yn(new Float32Array(e.count*3),3),this.setAttribute("normal",n);else for(let d=0,f=n.count;d<f;d++)n.setXYZ(d,0,0,0);let s=new B,r=new B,o=new B,a=new B,l=new B,c=new B,h=new B,u=new B;if(t)for(let d=0,f=t.count;d<f;d+=3){let p=t.getX(d+0),y=t.getX(d+1),m=t.getX(d+2);s.fromBufferAttribute(e,p),r.fromBufferAttribute(e,y),o.fromBufferAttribute(e,m),h.subVectors(o,r),u.subVectors(s,r),h.cross(u),a.fromBufferAttribute(n,p),l.fromBufferAttribute(n,y),c.fromBufferAttribute(n,m),a.add(h),l.add(h),c.add(h),n.setXYZ(p,a.x,a.y,a.z),n.setXYZ(y,l.x,l.y,l.z),n.setXYZ(m,c.x,c.y,c.z)}else for(let d=0,f=e.count;d<f;d+=3)s.fromBufferAttribute(e,d+0),r.fromBufferAttribute(e,d+1),o.fromBufferAttribute(e,d+2),h.subVectors(o,r),u.subVectors(s,r),h.cross(u),n.setXYZ(d+0,h.x,h.y,h.z),n.setXYZ(d+1,h.x,h.y,h.z),n.setXYZ(d+2,h.x,h.y,h.z);this.normalizeNormals(),n.needsUpdate=!0}}normalizeNormals(){let t=this.attributes.normal;for(let e=0,n=t.count;e<n;e++)Ln.fromBufferAttribute(t,e),Ln.normalize(),t.setXYZ(e,Ln.x,Ln.y,Ln.z)}toNonIndexed(){function t(a,l){let c=a.array,h=a.itemSize,u=a.normalized,d=new c.constructor(l.length*h),f=0,p=0;for(let y=0,m=l.length;y<m;y++){a.isInterleavedBufferAttribute?f=l[y]*a.data.stride+a.offset:f=l[y]*h;for(let g=0;g<h;g++)d[p++]=c[f++]}return new Yn(d,h,u)}if(this.index===null)return ee("BufferGeometry.toNonIndexed(): BufferGeometry is already non-indexed."),this;let e=new i,n=this.index.array,s=this.attributes;for(let a in s){let l=s[a],c=t(l,n);e.setAttribute(a,c)}let r=this.morphAttributes;for(let a in r){let l=[],c=r[a];for(let h=0,u=c.length;h<u;h++){let d=c[h],f=t(d,n);l.push(f)}e.morphAttributes[a]=l}e.morphTargetsRelative=this.morphTargetsRelative;let o=this.groups;for(let a=0,l=o.length;a<l;a++){let c=o[a];e.addGroup(c.start,c.count,c.materialIndex)}return e}toJSON(){let t={metadata:{version:4.7,type:"BufferGeometry",generator:"BufferGeometry.toJSON"}};if(t.uuid=this.uuid,t.type=this.parameters!==void 0&&this._transformed===!0?"BufferGeometry":this.type,t.name=this.name,Object.keys(this.userData).length>0&&(t.userData=this.userData),this.parameters!==void 0&&this._transformed!==!0){let l=this.parameters;for(let c in l)l[c]!==void 0&&(t[c]=l[c]);return t}t.data={attributes:{}};let e=this.index;e!==null&&(t.data.index={type:e.array.constructor.name,array:Array.prototype.slice.call(e.array)});let n=this.attributes;for(let l in n){let c=n[l];t.data.attributes[l]=c.toJSON(t.data)}let s={},r=!1;for(let l in this.morphAttributes){let c=this.morphAttributes[l],h=[];for(let u=0,d=c.length;u<d;u++){let f=c[u];h.push(f.toJSON(t.data))}h.length>0&&(s[l]=h,r=!0)}r&&(t.data.morphAttributes=s,t.data.morphTargetsRelative=this.morphTargetsRelative);let o=this.groups;o.length>0&&(t.data.groups=JSON.parse(JSON.stringify(o)));let a=this.boundingSphere;return a!==null&&(t.data.boundingSphere=a.toJSON()),t}clone(){return new this.constructor().copy(this)}copy(t){this.index=null,this.attributes={},this.morphAttributes={},this.groups=[],this.boundingBox=null,this.boundingSphere=null;let e={};this.name=t.name;let n=t.index;n!==null&&this.setIndex(n.clone());let s=t.attributes;for(let c in s){let h=s[c];this.setAttribute(c,h.clone(e))}let r=t.morphAttributes;for(let c in r){let h=[],u=r[c];for(let d=0,f=u.length;d<f;d++)h.push(u[d].clone(e));this.morphAttributes[c]=h}this.morphTargetsRelative=t.morphTargetsRelative;let o=t.groups;for(let c=0,h=o.length;c<h;c++){let u=o[c];this.addGroup(u.start,u.count,u.materialIndex)}let a=t.boundingBox;a!==null&&(this.boundingBox=a.clone());let l=t.boundingSphere;return l!==null&&(this.boundingSphere=l.clone()),this.drawRange.start=t.drawRange.start,this.drawRange.count=t.drawRange.count,this.userData=t.userData,this._transformed=t._transformed,this}dispose(){this.dispatchEvent({type:"dispose"})}};var mf=new B,kS=new B,OS=new de,ui=class{constructor(t=new B(1,0,0),e=0){this.isPlane=!0,this.normal=t,this.constant=e}set(t,e){return this.normal.copy(t),this.constant=e,this}setComponents(t,e,n,s){return this.normal.set(t,e,n),this.constant=s,this}setFromNormalAndCoplanarPoint(t,e){return this.normal.copy(t),this.constant=-e.dot(this.normal),this}setFromCoplanarPoints(t,e,n){let s=mf.subVectors(n,e).cross(kS.subVectors(t,e)).normalize();return this.setFromNormalAndCoplanarPoint(s,t),this}copy(t){return this.normal.copy(t.normal),this.constant=t.constant,this}normalize(){let t=1/this.normal.length();return this.normal.multiplyScalar(t),this.constant*=t,this}negate(){return this.constant*=-1,this.normal.negate(),this}distanceToPoint(t){return this.normal.dot(t)+this.constant}distanceToSphere(t){return this.distanceToPoint(t.center)-t.radius}projectPoint(t,e){return e.copy(t).addScaledVector(this.normal,-this.distanceToPoint(t))}intersectLine(t,e,n=!0){let s=t.delta(mf),r=this.normal.dot(s);if(r===0)return this.distanceToPoint(t.start)===0?e.copy(t.start):null;let o=-(t.start.dot(this.normal)+this.constant)/r;return n===!0&&(o<0||o>1)?null:e.copy(t.start).addScaledVector(s,o)}intersectsLine(t){let e=this.distanceToPoint(t.start),n=this.distanceToPoint(t.end);return e<0&&n>0||n<0&&e>0}intersectsBox(t){return t.intersectsPlane(this)}intersectsSphere(t){return t.intersectsPlane(this)}coplanarPoint(t){return t.copy(this.normal).multiplyScalar(-this.constant)}applyMatrix4(t,e){let n=e||OS.getNormalMatrix(t),s=this.coplanarPoint(mf).applyMatrix4(t),r=this.normal.applyMatrix3(n).normalize();return this.constant=-s.dot(r),this}translate(t){return this.constant-=t.dot(this.normal),this}equals(t){return t.normal.equals(this.normal)&&t.constant===this.constant}clone(){return new this.constructor().copy(this)}toJSON(){return{normal:this.normal.toArray(),constant:this.constant}}fromJSON(t){return this.normal.fromArray(t.normal),this.constant=t.constant,this}},FS=0,er=class extends zi{constructor(){super(),this.isMaterial=!0,Object.defineProperty(this,"id",{value:FS++}),this.uuid=Lr(),this.name="",this.type="Material",this.blending=Wo,this.side=or,this.vertexColors=!1,this.opacity=1,this.transparent=!1,this.alphaHash=!1,this.blendSrc=Of,this.blendDst=ul,this.blendEquation=Rr,this.blendSrcAlpha=null,this.blendDstAlpha=null,this.blendEquationAlpha=null,this.blendColor=new Ae(0,0,0),this.blendAlpha=0,this.depthFunc=Lo,this.depthTest=!0,this.depthWrite=!0,this.stencilWriteMask=255,this.stencilFunc=l_,this.stencilRef=0,this.stencilFuncMask=255,this.stencilFail=Jc,this.stencilZFail=Jc,this.stencilZPass=Jc,this.stencilWrite=!1,this.clippingPlanes=null,this.clipIntersection=!1,this.clipShadows=!1,this.shadowSide=null,this.colorWrite=!0,this.precision=null,this.polygonOffset=!1,this.polygonOffsetFactor=0,this.polygonOffsetUnits=0,this.dithering=!1,this.alphaToCoverage=!1,this.premultipliedAlpha=!1,this.forceSinglePass=!1,this.allowOverride=!0,this.visible=!0,this.toneMapped=!0,this.userData={},this.version=0,this._alphaTest=0}get alphaTest(){return this._alphaTest}set alphaTest(t){this._alphaTest>0!=t>0&&this.version++,this._alphaTest=t}onBeforeRender(){}onBeforeCompile(){}customProgramCacheKey(){return this.onBeforeCompile.toString()}setValues(t){if(t!==void 0)for(let e in t){let n=t[e];if(n===void 0){ee(`Material: parameter '${e}' has value of undefined.`);continue}let s=this[e];if(s===void 0){ee(`Material: '${e}' is not a property of THREE.${this.type}.`);continue}s&&s.isColor?s.set(n):s&&s.isVector2&&n&&n.isVector2||s&&s.isEuler&&n&&n.isEuler||s&&s.isVector3&&n&&n.isVector3?s.copy(n):this[e]=n}}toJSON(t){let e=t===void 0||typeof t=="string";e&&(t={textures:{},images:{}});let n={metadata:{version:4.7,type:"Material",generator:"Material.toJSON"}};n.uuid=this.uuid,n.type=this.type,n.blending=this.blending,n.side=this.side,n.shadowSide=this.shadowSide,n.vertexColors=this.vertexColors,n.opacity=this.opacity,n.transparent=this.transparent,n.blendSrc=this.blendSrc,n.blendDst=this.blendDst,n.blendEquation=this.blendEquation,n.blendSrcAlpha=this.blendSrcAlpha,n.blendDstAlpha=this.blendDstAlpha,n.blendEquationAlpha=this.blendEquationAlpha,n.blendColor=this.blendColor.getHex(),n.blendAlpha=this.blendAlpha,n.depthFunc=this.depthFunc,n.depthTest=this.depthTest,n.depthWrite=this.depthWrite,n.colorWrite=this.colorWrite,n.clipIntersection=this.clipIntersection,n.clipShadows=this.clipShadows,n.stencilWriteMask=this.stencilWriteMask,n.stencilFunc=this.stencilFunc,n.stencilRef=this.stencilRef,n.stencilFuncMask=this.stencilFuncMask,n.stencilFail=this.stencilFail,n.stencilZFail=this.stencilZFail,n.stencilZPass=this.stencilZPass,n.stencilWrite=this.stencilWrite,n.polygonOffset=this.polygonOffset,n.polygonOffsetFactor=this.polygonOffsetFactor,n.polygonOffsetUnits=this.polygonOffsetUnits,n.dithering=this.dithering,n.alphaTest=this.alphaTest,n.alphaHash=this.alphaHash,n.alphaToCoverage=this.alphaToCoverage,n.premultipliedAlpha=this.premultipliedAlpha,n.forceSinglePass=this.forceSinglePass,n.allowOverride=this.allowOverride,n.visible=this.visible,n.toneMapped=this.toneMapped,n.name=this.name,this.color&&this.color.isColor&&(n.color=this.color.getHex()),this.roughness!==void 0&&(n.roughness=this.roughness),this.metalness!==void 0&&(n.metalness=this.metalness),this.sheen!==void 0&&(n.sheen=this.sheen),this.sheenColor&&this.sheenColor.isColor&&(n.sheenColor=this.sheenColor.getHex()),this.sheenRoughness!==void 0&&(n.sheenRoughness=this.sheenRoughness),this.emissive&&this.emissive.isColor&&(n.emissive=this.emissive.getHex()),this.emissiveIntensity!==void 0&&(n.emissiveIntensity=this.emissiveIntensity),this.specular&&this.specular.isColor&&(n.specular=this.specular.getHex()),this.specularIntensity!==void 0&&(n.specularIntensity=this.specularIntensity),this.specularColor&&this.specularColor.isColor&&(n.specularColor=this.specularColor.getHex()),this.shininess!==void 0&&(n.shininess=this.shininess),this.clearcoat!==void 0&&(n.clearcoat=this.clearcoat),this.clearcoatRoughness!==void 0&&(n.clearcoatRoughness=this.clearcoatRoughness),this.diffuseRoughness!==void 0&&(n.diffuseRoughness=this.diffuseRoughness),this.diffuseRoughnessMap&&this.diffuseRoughnessMap.isTexture&&(n.diffuseRoughnessMap=this.diffuseRoughnessMap.toJSON(t).uuid),this.clearcoatMap&&this.clearcoatMap.isTexture&&(n.clearcoatMap=this.clearcoatMap.toJSON(t).uuid),this.clearcoatRoughnessMap&&this.clearcoatRoughnessMap.isTexture&&(n.clearcoatRoughnessMap=this.clearcoatRoughnessMap.toJSON(t).uuid),this.clearcoatNormalMap&&this.clearcoatNormalMap.isTexture&&(n.clearcoatNormalMap=this.clearcoatNormalMap.toJSON(t).uuid,n.clearcoatNormalScale=this.clearcoatNormalScale.toArray()),this.sheenColorMap&&this.sheenColorMap.isTexture&&(n.sheenColorMap=this.sheenColorMap.toJSON(t).uuid),this.sheenRoughnessMap&&this.sheenRoughnessMap.isTexture&&(n.sheenRoughnessMap=this.sheenRoughnessMap.toJSON(t).uuid),this.dispersion!==void 0&&(n.dispersion=this.dispersion),this.retroreflectivity!==void 0&&(n.retroreflectivity=this.retroreflectivity),this.iridescence!==void 0&&(n.iridescence=this.iridescence),this.iridescenceIOR!==void 0&&(n.iridescenceIOR=this.iridescenceIOR),this.iridescenceThicknessMinimum!==void 0&&(n.iridescenceThicknessMinimum=this.iridescenceThicknessMinimum),this.iridescenceThicknessMaximum!==void 0&&(n.iridescenceThicknessMaximum=this.iridescenceThicknessMaximum),this.iridescenceMap&&this.iridescenceMap.isTexture&&(n.iridescenceMap=this.iridescenceMap.toJSON(t).uuid),this.iridescenceThicknessMap&&this.iridescenceThicknessMap.isTexture&&(n.iridescenceThicknessMap=this.iridescenceThicknessMap.toJSON(t).uuid),this.anisotropy!==void 0&&(n.anisotropy=this.anisotropy),this.anisotropyRotation!==void 0&&(n.anisotropyRotation=this.anisotropyRotation),this.anisotropyMap&&this.anisotropyMap.isTexture&&(n.anisotropyMap=this.anisotropyMap.toJSON(t).uuid),this.map&&this.map.isTexture&&(n.map=this.map.toJSON(t).uuid),this.matcap&&this.matcap.isTexture&&(n.matcap=this.matcap.toJSON(t).uuid),this.alphaMap&&this.alphaMap.isTexture&&(n.alphaMap=this.alphaMap.toJSON(t).uuid),this.lightMap&&this.lightMap.isTexture&&(n.lightMap=this.lightMap.toJSON(t).uuid,n.lightMapIntensity=this.lightMapIntensity),this.aoMap&&this.aoMap.isTexture&&(n.aoMap=this.aoMap.toJSON(t).uuid,n.aoMapIntensity=this.aoMapIntensity),this.bumpMap&&this.bumpMap.isTexture&&(n.bumpMap=this.bumpMap.toJSON(t).uuid,n.bumpScale=this.bumpScale),this.normalMap&&this.normalMap.isTexture&&(n.normalMap=this.normalMap.toJSON(t).uuid,n.normalMapType=this.normalMapType,n.normalScale=this.normalScale.toArray()),this.displacementMap&&this.displacementMap.isTexture&&(n.displacementMap=this.displacementMap.toJSON(t).uuid,n.displacementScale=this.displacementScale,n.displacementBias=this.displacementBias),this.roughnessMap&&this.roughnessMap.isTexture&&(n.roughnessMap=this.roughnessMap.toJSON(t).uuid),this.metalnessMap&&this.metalnessMap.isTexture&&(n.metalnessMap=this.metalnessMap.toJSON(t).uuid),this.emissiveMap&&this.emissiveMap.isTexture&&(n.emissiveMap=this.emissiveMap.toJSON(t).uuid),this.specularMap&&this.specularMap.isTexture&&(n.specularMap=this.specularMap.toJSON(t).uuid),this.specularIntensityMap&&this.specularIntensityMap.isTexture&&(n.specularIntensityMap=this.specularIntensityMap.toJSON(t).uuid),this.specularColorMap&&this.specularColorMap.isTexture&&(n.specularColorMap=this.specularColorMap.toJSON(t).uuid),this.envMap&&this.envMap.isTexture&&(n.envMap=this.envMap.toJSON(t).uuid,this.combine!==void 0&&(n.combine=this.combine)),this.envMapRotation!==void 0&&(n.envMapRotation=this.envMapRotation.toArray()),this.envMapIntensity!==void 0&&(n.envMapIntensity=this.envMapIntensity),this.reflectivity!==void 0&&(n.reflectivity=this.reflectivity),this.refractionRatio!==void 0&&(n.refractionRatio=this.refractionRatio),this.gradientMap&&this.gradientMap.isTexture&&(n.gradientMap=this.gradientMap.toJSON(t).uuid),this.transmission!==void 0&&(n.transmission=this.transmission),this.transmissionMap&&this.transmissionMap.isTexture&&(n.transmissionMap=this.transmissionMap.toJSON(t).uuid),this.thickness!==void 0&&(n.thickness=this.thickness),this.thicknessMap&&this.thicknessMap.isTexture&&(n.thicknessMap=this.thicknessMap.toJSON(t).uuid),this.attenuationDistance!==void 0&&(n.attenuationDistance=this.attenuationDistance),this.attenuationColor!==void 0&&(n.attenuationColor=this.attenuationColor.getHex()),this.size!==void 0&&(n.size=this.size),this.sizeAttenuation!==void 0&&(n.sizeAttenuation=this.sizeAttenuation),Array.isArray(this.clippingPlanes)&&this.clippingPlanes.length>0&&(n.clippingPlanes=this.clippingPlanes.map(r=>r.toJSON())),this.rotation!==void 0&&(n.rotation=this.rotation),this.depthPacking!==void 0&&(n.depthPacking=this.depthPacking),this.linewidth!==void 0&&(n.linewidth=this.linewidth),this.linecap!==void 0&&(n.linecap=this.linecap),this.linejoin!==void 0&&(n.linejoin=this.linejoin),this.dashSize!==void 0&&(n.dashSize=this.dashSize),this.gapSize!==void 0&&(n.gapSize=this.gapSize),this.scale!==void 0&&(n.scale=this.scale),this.wireframe!==void 0&&(n.wireframe=this.wireframe),this.wireframeLinewidth!==void 0&&(n.wireframeLinewidth=this.wireframeLinewidth),this.wireframeLinecap!==void 0&&(n.wireframeLinecap=this.wireframeLinecap),this.wireframeLinejoin!==void 0&&(n.wireframeLinejoin=this.wireframeLinejoin),this.flatShading!==void 0&&(n.flatShading=this.flatShading),this.fog!==void 0&&(n.fog=this.fog),Object.keys(this.userData).length>0&&(n.userData=this.userData);function s(r){let o=[];for(let a in r){let l=r[a];delete l.metadata,o.push(l)}return o}if(e){let r=s(t.textures),o=s(t.images);r.length>0&&(n.textures=r),o.length>0&&(n.images=o)}return n}fromJSON(t,e){if(t.uuid!==void 0&&(this.uuid=t.uuid),t.name!==void 0&&(this.name=t.name),t.color!==void 0&&this.color!==void 0&&this.color.setHex(t.color),t.roughness!==void 0&&(this.roughness=t.roughness),t.metalness!==void 0&&(this.metalness=t.metalness),t.sheen!==void 0&&(this.sheen=t.sheen),t.sheenColor!==void 0&&(this.sheenColor=new Ae().setHex(t.sheenColor)),t.sheenRoughness!==void 0&&(this.sheenRoughness=t.sheenRoughness),t.emissive!==void 0&&this.emissive!==void 0&&this.emissive.setHex(t.emissive),t.specular!==void 0&&this.specular!==void 0&&this.specular.setHex(t.specular),t.specularIntensity!==void 0&&(this.specularIntensity=t.specularIntensity),t.specularColor!==void 0&&this.specularColor!==void 0&&this.specularColor.setHex(t.specularColor),t.shininess!==void 0&&(this.shininess=t.shininess),t.clearcoat!==void 0&&(this.clearcoat=t.clearcoat),t.clearcoatRoughness!==void 0&&(this.clearcoatRoughness=t.clearcoatRoughness),t.diffuseRoughness!==void 0&&(this.diffuseRoughness=t.diffuseRoughness),t.dispersion!==void 0&&(this.dispersion=t.dispersion),t.retroreflectivity!==void 0&&(this.retroreflectivity=t.retroreflectivity),t.iridescence!==void 0&&(this.iridescence=t.iridescence),t.iridescenceIOR!==void 0&&(this.iridescenceIOR=t.iridescenceIOR),t.iridescenceThicknessMinimum!==void 0&&(this.iridescenceThicknessMinimum=t.iridescenceThicknessMinimum),t.iridescenceThicknessMaximum!==void 0&&(this.iridescenceThicknessMaximum=t.iridescenceThicknessMaximum),t.iridescenceThicknessRange!==void 0&&(this.iridescenceThicknessMinimum=t.iridescenceThicknessRange[0],this.iridescenceThicknessMaximum=t.iridescenceThicknessRange[1]),t.transmission!==void 0&&(this.transmission=t.transmission),t.thickness!==void 0&&(this.thickness=t.thickness),t.attenuationDistance!==void 0&&(this.attenuationDistance=t.attenuationDistance),t.attenuationColor!==void 0&&this.attenuationColor!==void 0&&this.attenuationColor.setHex(t.attenuationColor),t.anisotropy!==void 0&&(this.anisotropy=t.anisotropy),t.anisotropyRotation!==void 0&&(this.anisotropyRotation=t.anisotropyRotation),t.fog!==void 0&&(this.fog=t.fog),t.flatShading!==void 0&&(this.flatShading=t.flatShading),t.blending!==void 0&&(this.blending=t.blending),t.combine!==void 0&&(this.combine=t.combine),t.side!==void 0&&(this.side=t.side),t.shadowSide!==void 0&&(this.shadowSide=t.shadowSide),t.opacity!==void 0&&(this.opacity=t.opacity),t.transparent!==void 0&&(this.transparent=t.transparent),t.alphaTest!==void 0&&(this.alphaTest=t.alphaTest),t.alphaHash!==void 0&&(this.alphaHash=t.alphaHash),t.depthFunc!==void 0&&(this.depthFunc=t.depthFunc),t.depthTest!==void 0&&(this.depthTest=t.depthTest),t.depthWrite!==void 0&&(this.depthWrite=t.depthWrite),t.colorWrite!==void 0&&(this.colorWrite=t.colorWrite),t.clippingPlanes!==void 0&&(this.clippingPlanes=t.clippingPlanes.map(n=>new ui().fromJSON(n))),t.clipIntersection!==void 0&&(this.clipIntersection=t.clipIntersection),t.clipShadows!==void 0&&(this.clipShadows=t.clipShadows),t.depthPacking!==void 0&&(this.depthPacking=t.depthPacking),t.blendSrc!==void 0&&(this.blendSrc=t.blendSrc),t.blendDst!==void 0&&(this.blendDst=t.blendDst),t.blendEquation!==void 0&&(this.blendEquation=t.blendEquation),t.blendSrcAlpha!==void 0&&(this.blendSrcAlpha=t.blendSrcAlpha),t.blendDstAlpha!==void 0&&(this.blendDstAlpha=t.blendDstAlpha),t.blendEquationAlpha!==void 0&&(this.blendEquationAlpha=t.blendEquationAlpha),t.blendColor!==void 0&&this.blendColor!==void 0&&this.blendColor.setHex(t.blendColor),t.blendAlpha!==void 0&&(this.blendAlpha=t.blendAlpha),t.stencilWriteMask!==void 0&&(this.stencilWriteMask=t.stencilWriteMask),t.stencilFunc!==void 0&&(this.stencilFunc=t.stencilFunc),t.stencilRef!==void 0&&(this.stencilRef=t.stencilRef),t.stencilFuncMask!==void 0&&(this.stencilFuncMask=t.stencilFuncMask),t.stencilFail!==void 0&&(this.stencilFail=t.stencilFail),t.stencilZFail!==void 0&&(this.stencilZFail=t.stencilZFail),t.stencilZPass!==void 0&&(this.stencilZPass=t.stencilZPass),t.stencilWrite!==void 0&&(this.stencilWrite=t.stencilWrite),t.wireframe!==void 0&&(this.wireframe=t.wireframe),t.wireframeLinewidth!==void 0&&(this.wireframeLinewidth=t.wireframeLinewidth),t.wireframeLinecap!==void 0&&(this.wireframeLinecap=t.wireframeLinecap),t.wireframeLinejoin!==void 0&&(this.wireframeLinejoin=t.wireframeLinejoin),t.rotation!==void 0&&(this.rotation=t.rotation),t.linewidth!==void 0&&(this.linewidth=t.linewidth),t.linecap!==void 0&&(this.linecap=t.linecap),t.linejoin!==void 0&&(this.linejoin=t.linejoin),t.dashSize!==void 0&&(this.dashSize=t.dashSize),t.gapSize!==void 0&&(this.gapSize=t.gapSize),t.scale!==void 0&&(this.scale=t.scale),t.polygonOffset!==void 0&&(this.polygonOffset=t.polygonOffset),t.polygonOffsetFactor!==void 0&&(this.polygonOffsetFactor=t.polygonOffsetFactor),t.polygonOffsetUnits!==void 0&&(this.polygonOffsetUnits=t.polygonOffsetUnits),t.dithering!==void 0&&(this.dithering=t.dithering),t.alphaToCoverage!==void 0&&(this.alphaToCoverage=t.alphaToCoverage),t.premultipliedAlpha!==void 0&&(this.premultipliedAlpha=t.premultipliedAlpha),t.forceSinglePass!==void 0&&(this.forceSinglePass=t.forceSinglePass),t.allowOverride!==void 0&&(this.allowOverride=t.allowOverride),t.visible!==void 0&&(this.visible=t.visible),t.toneMapped!==void 0&&(this.toneMapped=t.toneMapped),t.userData!==void 0&&(this.userData=t.userData),t.vertexColors!==void 0&&(typeof t.vertexColors=="number"?this.vertexColors=t.vertexColors>0:this.vertexColors=t.vertexColors),t.size!==void 0&&(this.size=t.size),t.sizeAttenuation!==void 0&&(this.sizeAttenuation=t.sizeAttenuation),t.map!==void 0&&(this.map=e[t.map]||null),t.matcap!==void 0&&(this.matcap=e[t.matcap]||null),t.alphaMap!==void 0&&(this.alphaMap=e[t.alphaMap]||null),t.bumpMap!==void 0&&(this.bumpMap=e[t.bumpMap]||null),t.bumpScale!==void 0&&(this.bumpScale=t.bumpScale),t.normalMap!==void 0&&(this.normalMap=e[t.normalMap]||null),t.normalMapType!==void 0&&(this.normalMapType=t.normalMapType),t.normalScale!==void 0){let n=t.normalScale;Array.isArray(n)===!1&&(n=[n,n]),this.normalScale=new gt().fromArray(n)}return t.displacementMap!==void 0&&(this.displacementMap=e[t.displacementMap]||null),t.displacementScale!==void 0&&(this.displacementScale=t.displacementScale),t.displacementBias!==void 0&&(this.displacementBias=t.displacementBias),t.roughnessMap!==void 0&&(this.roughnessMap=e[t.roughnessMap]||null),t.metalnessMap!==void 0&&(this.metalnessMap=e[t.metalnessMap]||null),t.emissiveMap!==void 0&&(this.emissiveMap=e[t.emissiveMap]||null),t.emissiveIntensity!==void 0&&(this.emissiveIntensity=t.emissiveIntensity),t.specularMap!==void 0&&(this.specularMap=e[t.specularMap]||null),t.specularIntensityMap!==void 0&&(this.specularIntensityMap=e[t.specularIntensityMap]||null),t.specularColorMap!==void 0&&(this.specularColorMap=e[t.specularColorMap]||null),t.envMap!==void 0&&(this.envMap=e[t.envMap]||null),t.envMapRotation!==void 0&&this.envMapRotation.fromArray(t.envMapRotation),t.envMapIntensity!==void 0&&(this.envMapIntensity=t.envMapIntensity),t.reflectivity!==void 0&&(this.reflectivity=t.reflectivity),t.refractionRatio!==void 0&&(this.refractionRatio=t.refractionRatio),t.lightMap!==void 0&&(this.lightMap=e[t.lightMap]||null),t.lightMapIntensity!==void 0&&(this.lightMapIntensity=t.lightMapIntensity),t.aoMap!==void 0&&(this.aoMap=e[t.aoMap]||null),t.aoMapIntensity!==void 0&&(this.aoMapIntensity=t.aoMapIntensity),t.gradientMap!==void 0&&(this.gradientMap=e[t.gradientMap]||null),t.clearcoatMap!==void 0&&(this.clearcoatMap=e[t.clearcoatMap]||null),t.clearcoatRoughnessMap!==void 0&&(this.clearcoatRoughnessMap=e[t.clearcoatRoughnessMap]||null),t.clearcoatNormalMap!==void 0&&(this.clearcoatNormalMap=e[t.clearcoatNormalMap]||null),t.clearcoatNormalScale!==void 0&&(this.clearcoatNormalScale=new gt().fromArray(t.clearcoatNormalScale)),t.diffuseRoughnessMap!==void 0&&(this.diffuseRoughnessMap=e[t.diffuseRoughnessMap]||null),t.iridescenceMap!==void 0&&(this.iridescenceMap=e[t.iridescenceMap]||null),t.iridescenceThicknessMap!==void 0&&(this.iridescenceThicknessMap=e[t.iridescenceThicknessMap]||null),t.transmissionMap!==void 0&&(this.transmissionMap=e[t.transmissionMap]||null),t.thicknessMap!==void 0&&(this.thicknessMap=e[t.thicknessMap]||null),t.anisotropyMap!==void 0&&(this.anisotropyMap=e[t.anisotropyMap]||null),t.sheenColorMap!==void 0&&(this.sheenColorMap=e[t.sheenColorMap]||null),t.sheenRoughnessMap!==void 0&&(this.sheenRoughnessMap=e[t.sheenRoughnessMap]||null),this}clone(){return new this.constructor().copy(this)}copy(t){this.name=t.name,this.blending=t.blending,this.side=t.side,this.vertexColors=t.vertexColors,this.opacity=t.opacity,this.transparent=t.transparent,this.blendSrc=t.blendSrc,this.blendDst=t.blendDst,this.blendEquation=t.blendEquation,this.blendSrcAlpha=t.blendSrcAlpha,this.blendDstAlpha=t.blendDstAlpha,this.blendEquationAlpha=t.blendEquationAlpha,this.blendColor.copy(t.blendColor),this.blendAlpha=t.blendAlpha,this.depthFunc=t.depthFunc,this.depthTest=t.depthTest,this.depthWrite=t.depthWrite,this.stencilWriteMask=t.stencilWriteMask,this.stencilFunc=t.stencilFunc,this.stencilRef=t.stencilRef,this.stencilFuncMask=t.stencilFuncMask,this.stencilFail=t.stencilFail,this.stencilZFail=t.stencilZFail,this.stencilZPass=t.stencilZPass,this.stencilWrite=t.stencilWrite;let e=t.clippingPlanes,n=null;if(e!==null){let s=e.length;n=new Array(s);for(let r=0;r!==s;++r)n[r]=e[r].clone()}return this.clippingPlanes=n,this.clipIntersection=t.clipIntersection,this.clipShadows=t.clipShadows,this.shadowSide=t.shadowSide,this.colorWrite=t.colorWrite,this.precision=t.precision,this.polygonOffset=t.polygonOffset,this.polygonOffsetFactor=t.polygonOffsetFactor,this.polygonOffsetUnits=t.polygonOffsetUnits,this.dithering=t.dithering,this.alphaTest=t.alphaTest,this.alphaHash=t.alphaHash,this.alphaToCoverage=t.alphaToCoverage,this.premultipliedAlpha=t.premultipliedAlpha,this.forceSinglePass=t.forceSinglePass,this.allowOverride=t.allowOverride,this.visible=t.visible,this.toneMapped=t.toneMapped,this.userData=JSON.parse(JSON.stringify(t.userData)),this}dispose(){this.dispatchEvent({type:"dispose"})}set needsUpdate(t){t===!0&&this.version++}};var Cs=new B,gf=new B,Pc=new B,Ic=new B,Mr=class{constructor(t=new B,e=new B(0,0,-1)){this.origin=t,this.direction=e}set(t,e){return this.origin.copy(t),this.direction.copy(e),this}copy(t){return this.origin.copy(t.origin),this.direction.copy(t.direction),this}at(t,e){return e.copy(this.origin).addScaledVector(this.direction,t)}lookAt(t){return this.direction.copy(t).sub(this.origin).normalize(),this}recast(t){return this.origin.copy(this.at(t,Cs)),this}closestPointToPoint(t,e){e.subVectors(t,this.origin);let n=e.dot(this.direction);return n<0?e.copy(this.origin):e.copy(this.origin).addScaledVector(this.direction,n)}distanceToPoint(t){return Math.sqrt(this.distanceSqToPoint(t))}distanceSqToPoint(t){let e=Cs.subVectors(t,this.origin).dot(this.direction);return e<0?this.origin.distanceToSquared(t):(Cs.copy(this.origin).addScaledVector(this.direction,e),Cs.distanceToSquared(t))}distanceSqToSegment(t,e,n,s){gf.copy(t).add(e).multiplyScalar(.5),Pc.copy(e).sub(t).normalize(),Ic.copy(this.origin).sub(gf);let r=t.distanceTo(e)*.5,o=-this.direction.dot(Pc),a=Ic.dot(this.direction),l=-Ic.dot(Pc),c=Ic.lengthSq(),h=Math.abs(1-o*o),u,d,f,p;if(h>0)if(u=o*l-a,d=o*a-l,p=r*h,u>=0)if(d>=-p)if(d<=p){let y=1/h;u*=y,d*=y,f=u*(u+o*d+2*a)+d*(o*u+d+2*l)+c}else d=r,u=Math.max(0,-(o*d+a)),f=-u*u+d*(d+2*l)+c;else d=-r,u=Math.max(0,-(o*d+a)),f=-u*u+d*(d+2*l)+c;else d<=-p?(u=Math.max(0,-(-o*r+a)),d=u>0?-r:Math.min(Math.max(-r,-l),r),f=-u*u+d*(d+2*l)+c):d<=p?(u=0,d=Math.min(Math.max(-r,-l),r),f=d*(d+2*l)+c):(u=Math.max(0,-(o*r+a)),d=u>0?r:Math.min(Math.max(-r,-l),r),f=-u*u+d*(d+2*l)+c);else d=o>0?-r:r,u=Math.max(0,-(o*d+a)),f=-u*u+d*(d+2*l)+c;return n&&n.copy(this.origin).addScaledVector(this.direction,u),s&&s.copy(gf).addScaledVector(Pc,d),f}intersectSphere(t,e){if(t.radius<0)return null;Cs.subVectors(t.center,this.origin);let n=Cs.dot(this.direction),s=Cs.dot(Cs)-n*n,r=t.radius*t.radius;if(s>r)return null;let o=Math.sqrt(r-s),a=n-o,l=n+o;return l<0?null:a<0?this.at(l,e):this.at(a,e)}intersectsSphere(t){return t.radius<0?!1:this.distanceSqToPoint(t.center)<=t.radius*t.radius}distanceToPlane(t){let e=t.normal.dot(this.direction);if(e===0)return t.distanceToPoint(this.origin)===0?0:null;let n=-(this.origin.dot(t.normal)+t.constant)/e;return n>=0?n:null}intersectPlane(t,e){let n=this.distanceToPlane(t);return n===null?null:this.at(n,e)}intersectsPlane(t){let e=t.distanceToPoint(this.origin);return e===0||t.normal.dot(this.direction)*e<0}intersectBox(t,e){let n,s,r,o,a,l,c=1/this.direction.x,h=1/this.direction.y,u=1/this.direction.z,d=this.origin;return c>=0?(n=(t.min.x-d.x)*c,s=(t.max.x-d.x)*c):(n=(t.max.x-d.x)*c,s=(t.min.x-d.x)*c),h>=0?(r=(t.min.y-d.y)*h,o=(t.max.y-d.y)*h):(r=(t.max.y-d.y)*h,o=(t.min.y-d.y)*h),n>o||r>s||((r>n||isNaN(n))&&(n=r),(o<s||isNaN(s))&&(s=o),u>=0?(a=(t.min.z-d.z)*u,l=(t.max.z-d.z)*u):(a=(t.max.z-d.z)*u,l=(t.min.z-d.z)*u),n>l||a>s)||((a>n||n!==n)&&(n=a),(l<s||s!==s)&&(s=l),s<0)?null:this.at(n>=0?n:s,e)}intersectsBox(t){return this.intersectBox(t,Cs)!==null}intersectTriangle(t,e,n,s,r){let o=this.origin,a=this.direction,l=a.x,c=a.y,h=a.z,u=t.x-o.x,d=t.y-o.y,f=t.z-o.z,p=e.x-o.x,y=e.y-o.y,m=e.z-o.z,g=n.x-o.x,v=n.y-o.y,E=n.z-o.z,b=Math.abs(l),C=Math.abs(c),A=Math.abs(h),_,T,O,L,I,V,W,D,G,q,z,ct;if(b>=C&&b>=A?(O=l,V=u,G=p,ct=g,l>=0?(_=c,T=h,L=d,I=f,W=y,D=m,q=v,z=E):(_=h,T=c,L=f,I=d,W=m,D=y,q=E,z=v)):C>=A?(O=c,V=d,G=y,ct=v,c>=0?(_=h,T=l,L=f,I=u,W=m,D=p,q=E,z=g):(_=l,T=h,L=u,I=f,W=p,D=m,q=g,z=E)):(O=h,V=f,G=m,ct=E,h>=0?(_=l,T=c,L=u,I=d,W=p,D=y,q=g,z=v):(_=c,T=l,L=d,I=u,W=y,D=p,q=v,z=g)),O===0)return null;let K=_/O,Q=T/O,et=1/O,ft=L-K*V,ht=I-Q*V,tt=W-K*G,_t=D-Q*G,xt=q-K*ct,Lt=z-Q*ct,wt=xt*_t-Lt*tt,Vt=ft*Lt-ht*xt,ie=tt*ht-_t*ft;if(s){if(wt<0||Vt<0||ie<0)return null}else if((wt<0||Vt<0||ie<0)&&(wt>0||Vt>0||ie>0))return null;let Kt=wt+Vt+ie;if(Kt===0)return null;let se=et*(wt*V+Vt*G+ie*ct);return(Kt>0?se<0:se>0)?null:this.at(se/Kt,r)}applyMatrix4(t){return this.origin.applyMatrix4(t),this.direction.transformDirection(t),this}equals(t){return t.origin.equals(this.origin)&&t.direction.equals(this.direction)}clone(){return new this.constructor().copy(this)}},Oo=class extends er{constructor(t){super(),this.isMeshBasicMaterial=!0,this.type="MeshBasicMaterial",this.color=new Ae(16777215),this.map=null,this.lightMap=null,this.lightMapIntensity=1,this.aoMap=null,this.aoMapIntensity=1,this.specularMap=null,this.alphaMap=null,this.envMap=null,this.envMapRotation=new Qs,this.combine=Ff,this.reflectivity=1,this.refractionRatio=.98,this.wireframe=!1,this.wireframeLinewidth=1,this.wireframeLinecap="round",this.wireframeLinejoin="round",this.fog=!0,this.setValues(t)}copy(t){return super.copy(t),this.color.copy(t.color),this.map=t.map,this.lightMap=t.lightMap,this.lightMapIntensity=t.lightMapIntensity,this.aoMap=t.aoMap,this.aoMapIntensity=t.aoMapIntensity,this.specularMap=t.specularMap,this.alphaMap=t.alphaMap,this.envMap=t.envMap,this.envMapRotation.copy(t.envMapRotation),this.combine=t.combine,this.reflectivity=t.reflectivity,this.refractionRatio=t.refractionRatio,this.wireframe=t.wireframe,this.wireframeLinewidth=t.wireframeLinewidth,this.wireframeLinecap=t.wireframeLinecap,this.wireframeLinejoin=t.wireframeLinejoin,this.fog=t.fog,this}},b0=new We,vr=new Mr,Lc=new Ls,S0=new B,Dc=new B,Nc=new B,Uc=new B,_f=new B,kc=new B,M0=new B,Oc=new B,kn=class extends pi{constructor(t=new Sn,e=new Oo){super(),this.isMesh=!0,this.type="Mesh",this.geometry=t,this.material=e,this.morphTargetDictionary=void 0,this.morphTargetInfluences=void 0,this.count=1,this.updateMorphTargets()}copy(t,e){return super.copy(t,e),t.morphTargetInfluences!==void 0?this.morphTargetInfluences=t.morphTargetInfluences.slice():this.morphTargetInfluences=void 0,t.morphTargetDictionary!==void 0?this.morphTargetDictionary=Object.assign({},t.morphTargetDictionary):this.morphTargetDictionary=void 0,this.material=Array.isArray(t.material)?t.material.slice():t.material,this.geometry=t.geometry,this}updateMorphTargets(){let e=this.geometry.morphAttributes,n=Object.keys(e);if(n.length>0){let s=e[n[0]];if(s!==void 0){this.morphTargetInfluences=[],this.morphTargetDictionary={};for(let r=0,o=s.length;r<o;r++){let a=s[r].name||String(r);this.morphTargetInfluences.push(0),this.morphTargetDictionary[a]=r}}}}getVertexPosition(t,e){let n=this.geometry,s=n.attributes.position,r=n.morphAttributes.position,o=n.morphTargetsRelative;e.fromBufferAttribute(s,t);let a=this.morphTargetInfluences;if(r&&a){kc.set(0,0,0);for(let l=0,c=r.length;l<c;l++){let h=a[l],u=r[l];h!==0&&(_f.fromBufferAttribute(u,t),o?kc.addScaledVector(_f,h):kc.addScaledVector(_f.sub(e),h))}e.add(kc)}return e}intersectsFrustum(t){return t.intersectsObject(this)}raycast(t,e){let n=this.geometry,s=this.material,r=this.matrixWorld;s!==void 0&&(n.boundingSphere===null&&n.computeBoundingSphere(),Lc.copy(n.boundingSphere),Lc.applyMatrix4(r),vr.copy(t.ray).recast(t.near),!(Lc.containsPoint(vr.origin)===!1&&(vr.intersectSphere(Lc,S0)===null||vr.origin.distanceToSquared(S0)>(t.far-t.near)**2))&&(b0.copy(r).invert(),vr.copy(t.ray).applyMatrix4(b0),!(n.boundingBox!==null&&vr.intersectsBox(n.boundingBox)===!1)&&this._computeIntersections(t,e,vr)))}_computeIntersections(t,e,n){let s,r=this.geometry,o=this.material,a=r.index,l=r.attributes.position,c=r.attributes.uv,h=r.attributes.uv1,u=r.attributes.normal,d=r.groups,f=r.drawRange;if(a!==null)if(Array.isArray(o))for(let p=0,y=d.length;p<y;p++){let m=d[p],g=o[m.materialIndex],v=Math.max(m.start,f.start),E=Math.min(a.count,Math.min(m.start+m.count,f.start+f.count));for(let b=v,C=E;b<C;b+=3){let A=a.getX(b),_=a.getX(b+1),T=a.getX(b+2);s=Fc(this,g,t,n,c,h,u,A,_,T),s&&(s.faceIndex=Math.floor(b/3),s.face.materialIndex=m.materialIndex,e.push(s))}}else{let p=Math.max(0,f.start),y=Math.min(a.count,f.start+f.count);for(let m=p,g=y;m<g;m+=3){let v=a.getX(m),E=a.getX(m+1),b=a.getX(m+2);s=Fc(this,o,t,n,c,h,u,v,E,b),s&&(s.faceIndex=Math.floor(m/3),e.push(s))}}else if(l!==void 0)if(Array.isArray(o))for(let p=0,y=d.length;p<y;p++){let m=d[p],g=o[m.materialIndex],v=Math.max(m.start,f.start),E=Math.min(l.count,Math.min(m.start+m.count,f.start+f.count));for(let b=v,C=E;b<C;b+=3){let A=b,_=b+1,T=b+2;s=Fc(this,g,t,n,c,h,u,A,_,T),s&&(s.faceIndex=Math.floor(b/3),s.face.materialIndex=m.materialIndex,e.push(s))}}else{let p=Math.max(0,f.start),y=Math.min(l.count,f.start+f.count);for(let m=p,g=y;m<g;m+=3){let v=m,E=m+1,b=m+2;s=Fc(this,o,t,n,c,h,u,v,E,b),s&&(s.faceIndex=Math.floor(m/3),e.push(s))}}}};function BS(i,t,e,n,s,r,o,a){let l;if(t.side===Kn?l=n.intersectTriangle(o,r,s,!0,a):l=n.intersectTriangle(s,r,o,t.side===or,a),l===null)return null;Oc.copy(a),Oc.applyMatrix4(i.matrixWorld);let c=e.ray.origin.distanceTo(Oc);return c<e.near||c>e.far?null:{distance:c,point:Oc.clone(),object:i}}function Fc(i,t,e,n,s,r,o,a,l,c){i.getVertexPosition(a,Dc),i.getVertexPosition(l,Nc),i.getVertexPosition(c,Uc);let h=BS(i,t,e,n,Dc,Nc,Uc,M0);if(h){let u=new B;Rs.getBarycoord(M0,Dc,Nc,Uc,u),s&&(h.uv=Rs.getInterpolatedAttribute(s,a,l,c,u,new gt)),r&&(h.uv1=Rs.getInterpolatedAttribute(r,a,l,c,u,new gt)),o&&(h.normal=Rs.getInterpolatedAttribute(o,a,l,c,u,new B),h.normal.dot(n.direction)>0&&h.normal.multiplyScalar(-1));let d={a,b:l,c,normal:new B,materialIndex:0};Rs.getNormal(Dc,Nc,Uc,d.normal),h.face=d,h.barycoord=u}return h}var Fo=class extends Zn{constructor(t=null,e=1,n=1,s,r,o,a,l,c=Dn,h=Dn,u,d){super(null,o,a,l,c,h,s,r,u,d),this.isDataTexture=!0,this.image={data:t,width:e,height:n},this.generateMipmaps=!1,this.flipY=!1,this.unpackAlignment=1}};var br=new Ls,zS=new gt(.5,.5),Bc=new B,wr=class{constructor(t=new ui,e=new ui,n=new ui,s=new ui,r=new ui,o=new ui){this.planes=[t,e,n,s,r,o]}set(t,e,n,s,r,o){let a=this.planes;return a[0].copy(t),a[1].copy(e),a[2].copy(n),a[3].copy(s),a[4].copy(r),a[5].copy(o),this}copy(t){let e=this.planes;for(let n=0;n<6;n++)e[n].copy(t.planes[n]);return this}setFromProjectionMatrix(t,e=Ei,n=!1){let s=this.planes,r=t.elements,o=r[0],a=r[1],l=r[2],c=r[3],h=r[4],u=r[5],d=r[6],f=r[7],p=r[8],y=r[9],m=r[10],g=r[11],v=r[12],E=r[13],b=r[14],C=r[15];if(s[0].setComponents(c-o,f-h,g-p,C-v).normalize(),s[1].setComponents(c+o,f+h,g+p,C+v).normalize(),s[2].setComponents(c+a,f+u,g+y,C+E).normalize(),s[3].setComponents(c-a,f-u,g-y,C-E).normalize(),n)s[4].setComponents(l,d,m,b).normalize(),s[5].setComponents(c-l,f-d,g-m,C-b).normalize();else if(s[4].setComponents(c-l,f-d,g-m,C-b).normalize(),e===Ei)s[5].setComponents(c+l,f+d,g+m,C+b).normalize();else if(e===ka)s[5].setComponents(l,d,m,b).normalize();else throw new Error("THREE.Frustum.setFromProjectionMatrix(): Invalid coordinate system: "+e);return this}intersectsObject(t){if(t.boundingSphere!==void 0)t.boundingSphere===null&&t.computeBoundingSphere(),br.copy(t.boundingSphere).applyMatrix4(t.matrixWorld);else{let e=t.geometry;e.boundingSphere===null&&e.computeBoundingSphere(),br.copy(e.boundingSphere).applyMatrix4(t.matrixWorld)}return this.intersectsSphere(br)}intersectsSprite(t){br.center.set(0,0,0);let e=zS.distanceTo(t.center);return br.radius=.7071067811865476+e,br.applyMatrix4(t.matrixWorld),this.intersectsSphere(br)}intersectsSphere(t){let e=this.planes,n=t.center,s=-t.radius;for(let r=0;r<6;r++)if(e[r].distanceToPoint(n)<s)return!1;return!0}intersectsBox(t){let e=this.planes;for(let n=0;n<6;n++){let s=e[n];if(Bc.x=s.normal.x>0?t.max.x:t.min.x,Bc.y=s.normal.y>0?t.max.y:t.min.y,Bc.z=s.normal.z>0?t.max.z:t.min.z,s.distanceToPoint(Bc)<0)return!1}return!0}containsPoint(t){let e=this.planes;for(let n=0;n<6;n++)if(e[n].distanceToPoint(t)<0)return!1;return!0}clone(){return new this.constructor().copy(this)}},w0=new We,uh=class i{constructor(){this.coordinateSystem=Ei,this._frustums=[],this._count=0}setFromArrayCamera(t){let e=t.cameras,n=this._frustums;for(let s=0;s<e.length;s++){let r=e[s];w0.multiplyMatrices(r.projectionMatrix,r.matrixWorldInverse),n[s]===void 0&&(n[s]=new wr),n[s].setFromProjectionMatrix(w0,r.coordinateSystem,r.reversedDepth)}return this._count=e.length,this}getFrustum(t){return this._frustums[t]}intersectsObject(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].intersectsObject(t))return!0;return!1}intersectsSprite(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].intersectsSprite(t))return!0;return!1}intersectsSphere(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].intersectsSphere(t))return!0;return!1}intersectsBox(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].intersectsBox(t))return!0;return!1}containsPoint(t){let e=this._frustums;for(let n=0;n<this._count;n++)if(e[n].containsPoint(t))return!0;return!1}copy(t){this.coordinateSystem=t.coordinateSystem;let e=this._frustums,n=t._frustums;for(let s=0;s<t._count;s++)e[s]===void 0&&(e[s]=new wr),e[s].copy(n[s]);return this._count=t._count,this}clone(){return new i().copy(this)}};var dh=class extends er{constructor(t){super(),this.isPointsMaterial=!0,this.type="PointsMaterial",this.color=new Ae(16777215),this.map=null,this.alphaMap=null,this.size=1,this.sizeAttenuation=!0,this.fog=!0,this.setValues(t)}copy(t){return super.copy(t),this.color.copy(t.color),this.map=t.map,this.alphaMap=t.alphaMap,this.size=t.size,this.sizeAttenuation=t.sizeAttenuation,this.fog=t.fog,this}},T0=new We,Ef=new Mr,zc=new Ls,Gc=new B,Ha=class extends pi{constructor(t=new Sn,e=new dh){super(),this.isPoints=!0,this.type="Points",this.geometry=t,this.material=e,this.morphTargetDictionary=void 0,this.morphTargetInfluences=void 0,this.updateMorphTargets()}copy(t,e){return super.copy(t,e),t.morphTargetInfluences!==void 0?this.morphTargetInfluences=t.morphTargetInfluences.slice():this.morphTargetInfluences=void 0,t.morphTargetDictionary!==void 0?this.morphTargetDictionary=Object.assign({},t.morphTargetDictionary):this.morphTargetDictionary=void 0,this.material=Array.isArray(t.material)?t.material.slice():t.material,this.geometry=t.geometry,this}intersectsFrustum(t){return t.intersectsObject(this)}raycast(t,e){let n=this.geometry,s=this.matrixWorld,r=t.params.Points.threshold,o=n.drawRange;if(n.boundingSphere===null&&n.computeBoundingSphere(),zc.copy(n.boundingSphere),zc.applyMatrix4(s),zc.radius+=r,t.ray.intersectsSphere(zc)===!1)return;T0.copy(s).invert(),Ef.copy(t.ray).applyMatrix4(T0);let a=r/((this.scale.x+this.scale.y+this.scale.z)/3),l=a*a,c=n.index,u=n.attributes.position;if(c!==null){let d=Math.max(0,o.start),f=Math.min(c.count,o.start+o.count);for(let p=d,y=f;p<y;p++){let m=c.getX(p);Gc.fromBufferAttribute(u,m),E0(Gc,m,l,s,t,e,this)}}else{let d=Math.max(0,o.start),f=Math.min(u.count,o.start+o.count);for(let p=d,y=f;p<y;p++)Gc.fromBufferAttribute(u,p),E0(Gc,p,l,s,t,e,this)}}updateMorphTargets(){let e=this.geometry.morphAttributes,n=Object.keys(e);if(n.length>0){let s=e[n[0]];if(s!==void 0){this.morphTargetInfluences=[],this.morphTargetDictionary={};for(let r=0,o=s.length;r<o;r++){let a=s[r].name||String(r);this.morphTargetInfluences.push(0),this.morphTargetDictionary[a]=r}}}}};function E0(i,t,e,n,s,r,o){let a=Ef.distanceSqToPoint(i);if(a<e){let l=new B;Ef.closestPointToPoint(i,l),l.applyMatrix4(n);let c=s.ray.origin.distanceTo(l);if(c<s.near||c>s.far)return;r.push({distance:c,distanceToRay:Math.sqrt(a),point:l,index:t,face:null,faceIndex:null,barycoord:null,object:o})}}var Wa=class extends Zn{constructor(t=[],e=Pr,n,s,r,o,a,l,c,h){super(t,e,n,s,r,o,a,l,c,h),this.isCubeTexture=!0,this.flipY=!1}get images(){return this.image}set images(t){this.image=t}},Tr=class extends Zn{constructor(t,e,n,s,r,o,a,l,c){super(t,e,n,s,r,o,a,l,c),this.isCanvasTexture=!0,this.needsUpdate=!0}};var Ds=class extends Zn{constructor(t,e,n=Vi,s,r,o,a=Dn,l=Dn,c,h=Is,u=1){if(h!==Is&&h!==ks)throw new Error("THREE.DepthTexture: format must be either THREE.DepthFormat or THREE.DepthStencilFormat");let d={width:t,height:e,depth:u};super(d,s,r,o,a,l,h,n,c),this.isDepthTexture=!0,this.flipY=!1,this.generateMipmaps=!1,this.compareFunction=null}copy(t){return super.copy(t),this.source=new Uo(Object.assign({},t.image)),this.compareFunction=t.compareFunction,this}toJSON(t){let e=super.toJSON(t);return e.compareFunction=this.compareFunction,e}},Xa=class extends Ds{constructor(t,e=Vi,n=Pr,s,r,o=Dn,a=Dn,l,c=Is){let h={width:t,height:t,depth:1},u=[h,h,h,h,h,h];super(t,t,e,n,s,r,o,a,l,c),this.image=u,this.isCubeDepthTexture=!0,this.isCubeTexture=!0}get images(){return this.image}set images(t){this.image=t}},$a=class extends Zn{constructor(t=null){super(),this.sourceTexture=t,this.isExternalTexture=!0}copy(t){return super.copy(t),this.sourceTexture=t.sourceTexture,this}},nr=class i extends Sn{constructor(t=1,e=1,n=1,s=1,r=1,o=1){super(),this.type="BoxGeometry",this.parameters={width:t,height:e,depth:n,widthSegments:s,heightSegments:r,depthSegments:o};let a=this;s=Math.floor(s),r=Math.floor(r),o=Math.floor(o);let l=[],c=[],h=[],u=[],d=0,f=0;p("z","y","x",-1,-1,n,e,t,o,r,0),p("z","y","x",1,-1,n,e,-t,o,r,1),p("x","z","y",1,1,t,n,e,s,o,2),p("x","z","y",1,-1,t,n,-e,s,o,3),p("x","y","z",1,-1,t,e,n,s,r,4),p("x","y","z",-1,-1,t,e,-n,s,r,5),this.setIndex(l),this.setAttribute("position",new Ge(c,3)),this.setAttribute("normal",new Ge(h,3)),this.setAttribute("uv",new Ge(u,2));function p(y,m,g,v,E,b,C,A,_,T,O){let L=b/_,I=C/T,V=b/2,W=C/2,D=A/2,G=_+1,q=T+1,z=0,ct=0,K=new B;for(let Q=0;Q<q;Q++){let et=Q*I-W;for(let ft=0;ft<G;ft++){let ht=ft*L-V;K[y]=ht*v,K[m]=et*E,K[g]=D,c.push(K.x,K.y,K.z),K[y]=0,K[m]=0,K[g]=A>0?1:-1,h.push(K.x,K.y,K.z),u.push(ft/_),u.push(1-Q/T),z+=1}}for(let Q=0;Q<T;Q++)for(let et=0;et<_;et++){let ft=d+et+G*Q,ht=d+et+G*(Q+1),tt=d+(et+1)+G*(Q+1),_t=d+(et+1)+G*Q;l.push(ft,ht,_t),l.push(ht,tt,_t),ct+=6}a.addGroup(f,ct,O),f+=ct,d+=z}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.width,t.height,t.depth,t.widthSegments,t.heightSegments,t.depthSegments)}};var qa=class i extends Sn{constructor(t=1,e=32,n=0,s=Math.PI*2){super(),this.type="CircleGeometry",this.parameters={radius:t,segments:e,thetaStart:n,thetaLength:s},e=Math.max(3,e);let r=[],o=[],a=[],l=[],c=new B,h=new gt;o.push(0,0,0),a.push(0,0,1),l.push(.5,.5);for(let u=0,d=3;u<=e;u++,d+=3){let f=n+u/e*s;c.x=t*Math.cos(f),c.y=t*Math.sin(f),o.push(c.x,c.y,c.z),a.push(0,0,1),h.x=(o[d]/t+1)/2,h.y=(o[d+1]/t+1)/2,l.push(h.x,h.y)}for(let u=1;u<=e;u++)r.push(u,u+1,0);this.setIndex(r),this.setAttribute("position",new Ge(o,3)),this.setAttribute("normal",new Ge(a,3)),this.setAttribute("uv",new Ge(l,2))}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.radius,t.segments,t.thetaStart,t.thetaLength)}},Ya=class i extends Sn{constructor(t=1,e=1,n=1,s=32,r=1,o=!1,a=0,l=Math.PI*2){super(),this.type="CylinderGeometry",this.parameters={radiusTop:t,radiusBottom:e,height:n,radialSegments:s,heightSegments:r,openEnded:o,thetaStart:a,thetaLength:l};let c=this;s=Math.floor(s),r=Math.floor(r);let h=[],u=[],d=[],f=[],p=0,y=[],m=n/2,g=0;v(),o===!1&&(t>0&&E(!0),e>0&&E(!1)),this.setIndex(h),this.setAttribute("position",new Ge(u,3)),this.setAttribute("normal",new Ge(d,3)),this.setAttribute("uv",new Ge(f,2));function v(){let b=new B,C=new B,A=0,_=(e-t)/n;for(let T=0;T<=r;T++){let O=[],L=T/r,I=L*(e-t)+t;for(let V=0;V<=s;V++){let W=V/s,D=W*l+a,G=Math.sin(D),q=Math.cos(D);C.x=I*G,C.y=-L*n+m,C.z=I*q,u.push(C.x,C.y,C.z),b.set(G,_,q).normalize(),d.push(b.x,b.y,b.z),f.push(W,1-L),O.push(p++)}y.push(O)}for(let T=0;T<s;T++)for(let O=0;O<r;O++){let L=y[O][T],I=y[O+1][T],V=y[O+1][T+1],W=y[O][T+1];(t>0||O!==0)&&(h.push(L,I,W),A+=3),(e>0||O!==r-1)&&(h.push(I,V,W),A+=3)}c.addGroup(g,A,0),g+=A}function E(b){let C=p,A=new gt,_=new B,T=0,O=b===!0?t:e,L=b===!0?1:-1;for(let V=1;V<=s;V++)u.push(0,m*L,0),d.push(0,L,0),f.push(.5,.5),p++;let I=p;for(let V=0;V<=s;V++){let D=V/s*l+a,G=Math.cos(D),q=Math.sin(D);_.x=O*q,_.y=m*L,_.z=O*G,u.push(_.x,_.y,_.z),d.push(0,L,0),A.x=G*.5+.5,A.y=q*.5*L+.5,f.push(A.x,A.y),p++}for(let V=0;V<s;V++){let W=C+V,D=I+V;b===!0?h.push(D,D+1,W):h.push(D+1,D,W),T+=3}c.addGroup(g,T,b===!0?1:2),g+=T}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.radiusTop,t.radiusBottom,t.height,t.radialSegments,t.heightSegments,t.openEnded,t.thetaStart,t.thetaLength)}};var Vc=new B,Hc=new B,yf=new B,Wc=new Rs,Za=class extends Sn{constructor(t=null,e=1){if(super(),this.type="EdgesGeometry",this.parameters={geometry:t,thresholdAngle:e},t!==null){let s=Math.pow(10,4),r=Math.cos(Po*e),o=t.getIndex(),a=t.getAttribute("position"),l=o?o.count:a.count,c=[0,0,0],h=["a","b","c"],u=new Array(3),d=new Map,f=[];for(let p=0;p<l;p+=3){o?(c[0]=o.getX(p),c[1]=o.getX(p+1),c[2]=o.getX(p+2)):(c[0]=p,c[1]=p+1,c[2]=p+2);let{a:y,b:m,c:g}=Wc;if(y.fromBufferAttribute(a,c[0]),m.fromBufferAttribute(a,c[1]),g.fromBufferAttribute(a,c[2]),Wc.getNormal(yf),u[0]=`${Math.round(y.x*s)},${Math.round(y.y*s)},${Math.round(y.z*s)}`,u[1]=`${Math.round(m.x*s)},${Math.round(m.y*s)},${Math.round(m.z*s)}`,u[2]=`${Math.round(g.x*s)},${Math.round(g.y*s)},${Math.round(g.z*s)}`,!(u[0]===u[1]||u[1]===u[2]||u[2]===u[0]))for(let v=0;v<3;v++){let E=(v+1)%3,b=u[v],C=u[E],A=Wc[h[v]],_=Wc[h[E]],T=`${b}_${C}`,O=`${C}_${b}`,L=d.get(O);L?(yf.dot(L.normal)<=r&&(f.push(A.x,A.y,A.z),f.push(_.x,_.y,_.z)),d.set(O,null)):d.has(T)||d.set(T,{index0:c[v],index1:c[E],normal:yf.clone()})}}for(let p of d.values())if(p){let{index0:y,index1:m}=p;Vc.fromBufferAttribute(a,y),Hc.fromBufferAttribute(a,m),f.push(Vc.x,Vc.y,Vc.z),f.push(Hc.x,Hc.y,Hc.z)}this.setAttribute("position",new Ge(f,3))}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}},mi=class{constructor(){this.type="Curve",this.arcLengthDivisions=200,this.needsUpdate=!1,this.cacheArcLengths=null}getPoint(){ee("Curve: .getPoint() not implemented.")}getPointAt(t,e){let n=this.getUtoTmapping(t);return this.getPoint(n,e)}getPoints(t=5){let e=[];for(let n=0;n<=t;n++)e.push(this.getPoint(n/t));return e}getSpacedPoints(t=5){let e=[];for(let n=0;n<=t;n++)e.push(this.getPointAt(n/t));return e}getLength(){let t=this.getLengths();return t[t.length-1]}getLengths(t=this.arcLengthDivisions){if(this.cacheArcLengths&&this.cacheArcLengths.length===t+1&&!this.needsUpdate)return this.cacheArcLengths;this.needsUpdate=!1;let e=[],n,s=this.getPoint(0),r=0;e.push(0);for(let o=1;o<=t;o++)n=this.getPoint(o/t),r+=n.distanceTo(s),e.push(r),s=n;return this.cacheArcLengths=e,e}updateArcLengths(){this.needsUpdate=!0,this.getLengths()}getUtoTmapping(t,e=null){let n=this.getLengths(),s=0,r=n.length,o;e?o=e:o=t*n[r-1];let a=0,l=r-1,c;for(;a<=l;)if(s=Math.floor(a+(l-a)/2),c=n[s]-o,c<0)a=s+1;else if(c>0)l=s-1;else{l=s;break}if(s=l,n[s]===o)return s/(r-1);let h=n[s],d=n[s+1]-h,f=(o-h)/d;return(s+f)/(r-1)}getTangent(t,e){let s=t-1e-4,r=t+1e-4;s<0&&(s=0),r>1&&(r=1);let o=this.getPoint(s),a=this.getPoint(r),l=e||(o.isVector2?new gt:new B);return l.copy(a).sub(o).normalize(),l}getTangentAt(t,e){let n=this.getUtoTmapping(t);return this.getTangent(n,e)}computeFrenetFrames(t,e=!1){let n=new B,s=[],r=[],o=[],a=new B,l=new We;for(let f=0;f<=t;f++){let p=f/t;s[f]=this.getTangentAt(p,new B)}r[0]=new B,o[0]=new B;let c=Number.MAX_VALUE,h=Math.abs(s[0].x),u=Math.abs(s[0].y),d=Math.abs(s[0].z);h<=c&&(c=h,n.set(1,0,0)),u<=c&&(c=u,n.set(0,1,0)),d<=c&&n.set(0,0,1),a.crossVectors(s[0],n).normalize(),r[0].crossVectors(s[0],a),o[0].crossVectors(s[0],r[0]);for(let f=1;f<=t;f++){if(r[f]=r[f-1].clone(),o[f]=o[f-1].clone(),a.crossVectors(s[f-1],s[f]),a.length()>Number.EPSILON){a.normalize();let p=Math.acos(xe(s[f-1].dot(s[f]),-1,1));r[f].applyMatrix4(l.makeRotationAxis(a,p))}o[f].crossVectors(s[f],r[f])}if(e===!0){let f=Math.acos(xe(r[0].dot(r[t]),-1,1));f/=t,s[0].dot(a.crossVectors(r[0],r[t]))>0&&(f=-f);for(let p=1;p<=t;p++)r[p].applyMatrix4(l.makeRotationAxis(s[p],f*p)),o[p].crossVectors(s[p],r[p])}return{tangents:s,normals:r,binormals:o}}clone(){return new this.constructor().copy(this)}copy(t){return this.arcLengthDivisions=t.arcLengthDivisions,this.cacheArcLengths=null,this}toJSON(){let t={metadata:{version:4.7,type:"Curve",generator:"Curve.toJSON"}};return t.arcLengthDivisions=this.arcLengthDivisions,t.type=this.type,t}fromJSON(t){return this.arcLengthDivisions=t.arcLengthDivisions,this.cacheArcLengths=null,this}},Bo=class extends mi{constructor(t=0,e=0,n=1,s=1,r=0,o=Math.PI*2,a=!1,l=0){super(),this.isEllipseCurve=!0,this.type="EllipseCurve",this.aX=t,this.aY=e,this.xRadius=n,this.yRadius=s,this.aStartAngle=r,this.aEndAngle=o,this.aClockwise=a,this.aRotation=l}getPoint(t,e=new gt){let n=e,s=Math.PI*2,r=this.aEndAngle-this.aStartAngle,o=Math.abs(r)<Number.EPSILON;for(;r<0;)r+=s;for(;r>s;)r-=s;r<Number.EPSILON&&(o?r=0:r=s),this.aClockwise===!0&&!o&&(r===s?r=-s:r=r-s);let a=this.aStartAngle+t*r,l=this.aX+this.xRadius*Math.cos(a),c=this.aY+this.yRadius*Math.sin(a);if(this.aRotation!==0){let h=Math.cos(this.aRotation),u=Math.sin(this.aRotation),d=l-this.aX,f=c-this.aY;l=d*h-f*u+this.aX,c=d*u+f*h+this.aY}return n.set(l,c)}copy(t){return super.copy(t),this.aX=t.aX,this.aY=t.aY,this.xRadius=t.xRadius,this.yRadius=t.yRadius,this.aStartAngle=t.aStartAngle,this.aEndAngle=t.aEndAngle,this.aClockwise=t.aClockwise,this.aRotation=t.aRotation,this}toJSON(){let t=super.toJSON();return t.aX=this.aX,t.aY=this.aY,t.xRadius=this.xRadius,t.yRadius=this.yRadius,t.aStartAngle=this.aStartAngle,t.aEndAngle=this.aEndAngle,t.aClockwise=this.aClockwise,t.aRotation=this.aRotation,t}fromJSON(t){return super.fromJSON(t),this.aX=t.aX,this.aY=t.aY,this.xRadius=t.xRadius,this.yRadius=t.yRadius,this.aStartAngle=t.aStartAngle,this.aEndAngle=t.aEndAngle,this.aClockwise=t.aClockwise,this.aRotation=t.aRotation,this}},fh=class extends Bo{constructor(t,e,n,s,r,o){super(t,e,n,n,s,r,o),this.isArcCurve=!0,this.type="ArcCurve"}};function lp(){let i=0,t=0,e=0,n=0;function s(r,o,a,l){i=r,t=a,e=-3*r+3*o-2*a-l,n=2*r-2*o+a+l}return{initCatmullRom:function(r,o,a,l,c){s(o,a,c*(a-r),c*(l-o))},initNonuniformCatmullRom:function(r,o,a,l,c,h,u){let d=(o-r)/c-(a-r)/(c+h)+(a-o)/h,f=(a-o)/h-(l-o)/(h+u)+(l-a)/u;d*=h,f*=h,s(o,a,d,f)},calc:function(r){let o=r*r,a=o*r;return i+t*r+e*o+n*a}}}var A0=new B,C0=new B,xf=new lp,vf=new lp,bf=new lp,ph=class extends mi{constructor(t=[],e=!1,n="centripetal",s=.5){super(),this.isCatmullRomCurve3=!0,this.type="CatmullRomCurve3",this.points=t,this.closed=e,this.curveType=n,this.tension=s}getPoint(t,e=new B){let n=e,s=this.points,r=s.length,o=(r-(this.closed?0:1))*t,a=Math.floor(o),l=o-a;this.closed?a+=a>0?0:(Math.floor(Math.abs(a)/r)+1)*r:l===0&&a===r-1&&(a=r-2,l=1);let c,h;this.closed||a>0?c=s[(a-1)%r]:(C0.subVectors(s[0],s[1]).add(s[0]),c=C0);let u=s[a%r],d=s[(a+1)%r];if(this.closed||a+2<r?h=s[(a+2)%r]:(A0.subVectors(s[r-1],s[r-2]).add(s[r-1]),h=A0),this.curveType==="centripetal"||this.curveType==="chordal"){let f=this.curveType==="chordal"?.5:.25,p=Math.pow(c.distanceToSquared(u),f),y=Math.pow(u.distanceToSquared(d),f),m=Math.pow(d.distanceToSquared(h),f);y<1e-4&&(y=1),p<1e-4&&(p=y),m<1e-4&&(m=y),xf.initNonuniformCatmullRom(c.x,u.x,d.x,h.x,p,y,m),vf.initNonuniformCatmullRom(c.y,u.y,d.y,h.y,p,y,m),bf.initNonuniformCatmullRom(c.z,u.z,d.z,h.z,p,y,m)}else this.curveType==="catmullrom"&&(xf.initCatmullRom(c.x,u.x,d.x,h.x,this.tension),vf.initCatmullRom(c.y,u.y,d.y,h.y,this.tension),bf.initCatmullRom(c.z,u.z,d.z,h.z,this.tension));return n.set(xf.calc(l),vf.calc(l),bf.calc(l)),n}copy(t){super.copy(t),this.points=[];for(let e=0,n=t.points.length;e<n;e++){let s=t.points[e];this.points.push(s.clone())}return this.closed=t.closed,this.curveType=t.curveType,this.tension=t.tension,this}toJSON(){let t=super.toJSON();t.points=[];for(let e=0,n=this.points.length;e<n;e++){let s=this.points[e];t.points.push(s.toArray())}return t.closed=this.closed,t.curveType=this.curveType,t.tension=this.tension,t}fromJSON(t){super.fromJSON(t),this.points=[];for(let e=0,n=t.points.length;e<n;e++){let s=t.points[e];this.points.push(new B().fromArray(s))}return this.closed=t.closed,this.curveType=t.curveType,this.tension=t.tension,this}};function R0(i,t,e,n,s){let r=(n-t)*.5,o=(s-e)*.5,a=i*i,l=i*a;return(2*e-2*n+r+o)*l+(-3*e+3*n-2*r-o)*a+r*i+e}function GS(i,t){let e=1-i;return e*e*t}function VS(i,t){return 2*(1-i)*i*t}function HS(i,t){return i*i*t}function Ia(i,t,e,n){return GS(i,t)+VS(i,e)+HS(i,n)}function WS(i,t){let e=1-i;return e*e*e*t}function XS(i,t){let e=1-i;return 3*e*e*i*t}function $S(i,t){return 3*(1-i)*i*i*t}function qS(i,t){return i*i*i*t}function La(i,t,e,n,s){return WS(i,t)+XS(i,e)+$S(i,n)+qS(i,s)}var Ka=class extends mi{constructor(t=new gt,e=new gt,n=new gt,s=new gt){super(),this.isCubicBezierCurve=!0,this.type="CubicBezierCurve",this.v0=t,this.v1=e,this.v2=n,this.v3=s}getPoint(t,e=new gt){let n=e,s=this.v0,r=this.v1,o=this.v2,a=this.v3;return n.set(La(t,s.x,r.x,o.x,a.x),La(t,s.y,r.y,o.y,a.y)),n}copy(t){return super.copy(t),this.v0.copy(t.v0),this.v1.copy(t.v1),this.v2.copy(t.v2),this.v3.copy(t.v3),this}toJSON(){let t=super.toJSON();return t.v0=this.v0.toArray(),t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t.v3=this.v3.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v0.fromArray(t.v0),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this.v3.fromArray(t.v3),this}},mh=class extends mi{constructor(t=new B,e=new B,n=new B,s=new B){super(),this.isCubicBezierCurve3=!0,this.type="CubicBezierCurve3",this.v0=t,this.v1=e,this.v2=n,this.v3=s}getPoint(t,e=new B){let n=e,s=this.v0,r=this.v1,o=this.v2,a=this.v3;return n.set(La(t,s.x,r.x,o.x,a.x),La(t,s.y,r.y,o.y,a.y),La(t,s.z,r.z,o.z,a.z)),n}copy(t){return super.copy(t),this.v0.copy(t.v0),this.v1.copy(t.v1),this.v2.copy(t.v2),this.v3.copy(t.v3),this}toJSON(){let t=super.toJSON();return t.v0=this.v0.toArray(),t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t.v3=this.v3.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v0.fromArray(t.v0),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this.v3.fromArray(t.v3),this}},Ja=class extends mi{constructor(t=new gt,e=new gt){super(),this.isLineCurve=!0,this.type="LineCurve",this.v1=t,this.v2=e}getPoint(t,e=new gt){let n=e;return t===1?n.copy(this.v2):(n.copy(this.v2).sub(this.v1),n.multiplyScalar(t).add(this.v1)),n}getPointAt(t,e){return this.getPoint(t,e)}getTangent(t,e=new gt){return e.subVectors(this.v2,this.v1).normalize()}getTangentAt(t,e){return this.getTangent(t,e)}copy(t){return super.copy(t),this.v1.copy(t.v1),this.v2.copy(t.v2),this}toJSON(){let t=super.toJSON();return t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this}},gh=class extends mi{constructor(t=new B,e=new B){super(),this.isLineCurve3=!0,this.type="LineCurve3",this.v1=t,this.v2=e}getPoint(t,e=new B){let n=e;return t===1?n.copy(this.v2):(n.copy(this.v2).sub(this.v1),n.multiplyScalar(t).add(this.v1)),n}getPointAt(t,e){return this.getPoint(t,e)}getTangent(t,e=new B){return e.subVectors(this.v2,this.v1).normalize()}getTangentAt(t,e){return this.getTangent(t,e)}copy(t){return super.copy(t),this.v1.copy(t.v1),this.v2.copy(t.v2),this}toJSON(){let t=super.toJSON();return t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this}},ja=class extends mi{constructor(t=new gt,e=new gt,n=new gt){super(),this.isQuadraticBezierCurve=!0,this.type="QuadraticBezierCurve",this.v0=t,this.v1=e,this.v2=n}getPoint(t,e=new gt){let n=e,s=this.v0,r=this.v1,o=this.v2;return n.set(Ia(t,s.x,r.x,o.x),Ia(t,s.y,r.y,o.y)),n}copy(t){return super.copy(t),this.v0.copy(t.v0),this.v1.copy(t.v1),this.v2.copy(t.v2),this}toJSON(){let t=super.toJSON();return t.v0=this.v0.toArray(),t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v0.fromArray(t.v0),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this}},_h=class extends mi{constructor(t=new B,e=new B,n=new B){super(),this.isQuadraticBezierCurve3=!0,this.type="QuadraticBezierCurve3",this.v0=t,this.v1=e,this.v2=n}getPoint(t,e=new B){let n=e,s=this.v0,r=this.v1,o=this.v2;return n.set(Ia(t,s.x,r.x,o.x),Ia(t,s.y,r.y,o.y),Ia(t,s.z,r.z,o.z)),n}copy(t){return super.copy(t),this.v0.copy(t.v0),this.v1.copy(t.v1),this.v2.copy(t.v2),this}toJSON(){let t=super.toJSON();return t.v0=this.v0.toArray(),t.v1=this.v1.toArray(),t.v2=this.v2.toArray(),t}fromJSON(t){return super.fromJSON(t),this.v0.fromArray(t.v0),this.v1.fromArray(t.v1),this.v2.fromArray(t.v2),this}},Qa=class extends mi{constructor(t=[]){super(),this.isSplineCurve=!0,this.type="SplineCurve",this.points=t}getPoint(t,e=new gt){let n=e,s=this.points,r=(s.length-1)*t,o=Math.floor(r),a=r-o,l=s[o===0?o:o-1],c=s[o],h=s[o>s.length-2?s.length-1:o+1],u=s[o>s.length-3?s.length-1:o+2];return n.set(R0(a,l.x,c.x,h.x,u.x),R0(a,l.y,c.y,h.y,u.y)),n}copy(t){super.copy(t),this.points=[];for(let e=0,n=t.points.length;e<n;e++){let s=t.points[e];this.points.push(s.clone())}return this}toJSON(){let t=super.toJSON();t.points=[];for(let e=0,n=this.points.length;e<n;e++){let s=this.points[e];t.points.push(s.toArray())}return t}fromJSON(t){super.fromJSON(t),this.points=[];for(let e=0,n=t.points.length;e<n;e++){let s=t.points[e];this.points.push(new gt().fromArray(s))}return this}},Af=Object.freeze({__proto__:null,ArcCurve:fh,CatmullRomCurve3:ph,CubicBezierCurve:Ka,CubicBezierCurve3:mh,EllipseCurve:Bo,LineCurve:Ja,LineCurve3:gh,QuadraticBezierCurve:ja,QuadraticBezierCurve3:_h,SplineCurve:Qa}),yh=class extends mi{constructor(){super(),this.type="CurvePath",this.curves=[],this.autoClose=!1,this.cacheLengths=null}add(t){this.curves.push(t)}closePath(){let t=this.curves[0].getPoint(0),e=this.curves[this.curves.length-1].getPoint(1);if(!t.equals(e)){let n=t.isVector2===!0?"LineCurve":"LineCurve3";this.curves.push(new Af[n](e,t))}return this}getPoint(t,e){let n=t*this.getLength(),s=this.getCurveLengths(),r=0;for(;r<s.length;){if(s[r]>=n){let o=s[r]-n,a=this.curves[r],l=a.getLength(),c=l===0?0:1-o/l;return a.getPointAt(c,e)}r++}return null}getLength(){let t=this.getCurveLengths();return t[t.length-1]}updateArcLengths(){this.needsUpdate=!0,this.cacheLengths=null,this.getCurveLengths()}getCurveLengths(){if(this.cacheLengths&&this.cacheLengths.length===this.curves.length)return this.cacheLengths;let t=[],e=0;for(let n=0,s=this.curves.length;n<s;n++)e+=this.curves[n].getLength(),t.push(e);return this.cacheLengths=t,t}getSpacedPoints(t=40){let e=[];for(let n=0;n<=t;n++)e.push(this.getPoint(n/t));return this.autoClose&&e.push(e[0]),e}getPoints(t=12){let e=[],n;for(let s=0,r=this.curves;s<r.length;s++){let o=r[s],a=o.isEllipseCurve?t*2:o.isLineCurve||o.isLineCurve3?1:o.isSplineCurve?t*o.points.length:t,l=o.getPoints(a);for(let c=0;c<l.length;c++){let h=l[c];n&&n.equals(h)||(e.push(h),n=h)}}return this.autoClose&&e.length>1&&!e[e.length-1].equals(e[0])&&e.push(e[0]),e}copy(t){super.copy(t),this.curves=[];for(let e=0,n=t.curves.length;e<n;e++){let s=t.curves[e];this.curves.push(s.clone())}return this.autoClose=t.autoClose,this.cacheLengths=null,this}toJSON(){let t=super.toJSON();t.autoClose=this.autoClose,t.curves=[];for(let e=0,n=this.curves.length;e<n;e++){let s=this.curves[e];t.curves.push(s.toJSON())}return t}fromJSON(t){super.fromJSON(t),this.autoClose=t.autoClose,this.curves=[];for(let e=0,n=t.curves.length;e<n;e++){let s=t.curves[e];this.curves.push(new Af[s.type]().fromJSON(s))}return this.cacheLengths=null,this}},tl=class extends yh{constructor(t){super(),this.type="Path",this.currentPoint=new gt,t&&this.setFromPoints(t)}setFromPoints(t){this.moveTo(t[0].x,t[0].y);for(let e=1,n=t.length;e<n;e++)this.lineTo(t[e].x,t[e].y);return this}moveTo(t,e){return this.currentPoint.set(t,e),this}lineTo(t,e){let n=new Ja(this.currentPoint.clone(),new gt(t,e));return this.curves.push(n),this.currentPoint.set(t,e),this}quadraticCurveTo(t,e,n,s){let r=new ja(this.currentPoint.clone(),new gt(t,e),new gt(n,s));return this.curves.push(r),this.currentPoint.set(n,s),this}bezierCurveTo(t,e,n,s,r,o){let a=new Ka(this.currentPoint.clone(),new gt(t,e),new gt(n,s),new gt(r,o));return this.curves.push(a),this.currentPoint.set(r,o),this}splineThru(t){let e=[this.currentPoint.clone()].concat(t),n=new Qa(e);return this.curves.push(n),this.currentPoint.copy(t[t.length-1]),this}arc(t,e,n,s,r,o){let a=this.currentPoint.x,l=this.currentPoint.y;return this.absarc(t+a,e+l,n,s,r,o),this}absarc(t,e,n,s,r,o){return this.absellipse(t,e,n,n,s,r,o),this}ellipse(t,e,n,s,r,o,a,l){let c=this.currentPoint.x,h=this.currentPoint.y;return this.absellipse(t+c,e+h,n,s,r,o,a,l),this}absellipse(t,e,n,s,r,o,a,l){let c=new Bo(t,e,n,s,r,o,a,l);if(this.curves.length>0){let u=c.getPoint(0);u.equals(this.currentPoint)||this.lineTo(u.x,u.y)}this.curves.push(c);let h=c.getPoint(1);return this.currentPoint.copy(h),this}copy(t){return super.copy(t),this.currentPoint.copy(t.currentPoint),this}toJSON(){let t=super.toJSON();return t.currentPoint=this.currentPoint.toArray(),t}fromJSON(t){return super.fromJSON(t),this.currentPoint.fromArray(t.currentPoint),this}},Er=class extends tl{constructor(t){super(t),this.uuid=Lr(),this.type="Shape",this.holes=[]}getPointsHoles(t){let e=[];for(let n=0,s=this.holes.length;n<s;n++)e[n]=this.holes[n].getPoints(t);return e}extractPoints(t){return{shape:this.getPoints(t),holes:this.getPointsHoles(t)}}copy(t){super.copy(t),this.holes=[];for(let e=0,n=t.holes.length;e<n;e++){let s=t.holes[e];this.holes.push(s.clone())}return this}toJSON(){let t=super.toJSON();t.uuid=this.uuid,t.holes=[];for(let e=0,n=this.holes.length;e<n;e++){let s=this.holes[e];t.holes.push(s.toJSON())}return t}fromJSON(t){super.fromJSON(t),this.uuid=t.uuid,this.holes=[];for(let e=0,n=t.holes.length;e<n;e++){let s=t.holes[e];this.holes.push(new tl().fromJSON(s))}return this}};function YS(i,t,e=2){let n=t&&t.length,s=n?t[0]*e:i.length,r=S_(i,0,s,e,!0),o=[];if(!r||r.next===r.prev)return o;let a,l,c;if(n&&(r=QS(i,t,r,e)),i.length>80*e){a=i[0],l=i[1];let h=a,u=l;for(let d=e;d<s;d+=e){let f=i[d],p=i[d+1];f<a&&(a=f),p<l&&(l=p),f>h&&(h=f),p>u&&(u=p)}c=Math.max(h-a,u-l),c=c!==0?32767/c:0}return el(r,o,e,a,l,c,0),o}function S_(i,t,e,n,s){let r;if(s===hM(i,t,e,n)>0)for(let o=t;o<e;o+=n)r=P0(o/n|0,i[o],i[o+1],r);else for(let o=e-n;o>=t;o-=n)r=P0(o/n|0,i[o],i[o+1],r);return r&&zo(r,r.next)&&(il(r),r=r.next),r}function Ar(i,t){if(!i)return i;t||(t=i);let e=i,n;do if(n=!1,!e.steiner&&(zo(e,e.next)||en(e.prev,e,e.next)===0)){if(il(e),e=t=e.prev,e===e.next)break;n=!0}else e=e.next;while(n||e!==t);return t}function el(i,t,e,n,s,r,o){if(!i)return;!o&&r&&sM(i,n,s,r);let a=i;for(;i.prev!==i.next;){let l=i.prev,c=i.next;if(r?KS(i,n,s,r):ZS(i)){t.push(l.i,i.i,c.i),il(i),i=c.next,a=c.next;continue}if(i=c,i===a){o?o===1?(i=JS(Ar(i),t),el(i,t,e,n,s,r,2)):o===2&&jS(i,t,e,n,s,r):el(Ar(i),t,e,n,s,r,1);break}}}function ZS(i){let t=i.prev,e=i,n=i.next;if(en(t,e,n)>=0)return!1;let s=t.x,r=e.x,o=n.x,a=t.y,l=e.y,c=n.y,h=Math.min(s,r,o),u=Math.min(a,l,c),d=Math.max(s,r,o),f=Math.max(a,l,c),p=n.next;for(;p!==t;){if(p.x>=h&&p.x<=d&&p.y>=u&&p.y<=f&&Ca(s,a,r,l,o,c,p.x,p.y)&&en(p.prev,p,p.next)>=0)return!1;p=p.next}return!0}function KS(i,t,e,n){let s=i.prev,r=i,o=i.next;if(en(s,r,o)>=0)return!1;let a=s.x,l=r.x,c=o.x,h=s.y,u=r.y,d=o.y,f=Math.min(a,l,c),p=Math.min(h,u,d),y=Math.max(a,l,c),m=Math.max(h,u,d),g=Cf(f,p,t,e,n),v=Cf(y,m,t,e,n),E=i.prevZ,b=i.nextZ;for(;E&&E.z>=g&&b&&b.z<=v;){if(E.x>=f&&E.x<=y&&E.y>=p&&E.y<=m&&E!==s&&E!==o&&Ca(a,h,l,u,c,d,E.x,E.y)&&en(E.prev,E,E.next)>=0||(E=E.prevZ,b.x>=f&&b.x<=y&&b.y>=p&&b.y<=m&&b!==s&&b!==o&&Ca(a,h,l,u,c,d,b.x,b.y)&&en(b.prev,b,b.next)>=0))return!1;b=b.nextZ}for(;E&&E.z>=g;){if(E.x>=f&&E.x<=y&&E.y>=p&&E.y<=m&&E!==s&&E!==o&&Ca(a,h,l,u,c,d,E.x,E.y)&&en(E.prev,E,E.next)>=0)return!1;E=E.prevZ}for(;b&&b.z<=v;){if(b.x>=f&&b.x<=y&&b.y>=p&&b.y<=m&&b!==s&&b!==o&&Ca(a,h,l,u,c,d,b.x,b.y)&&en(b.prev,b,b.next)>=0)return!1;b=b.nextZ}return!0}function JS(i,t){let e=i;do{let n=e.prev,s=e.next.next;!zo(n,s)&&w_(n,e,e.next,s)&&nl(n,s)&&nl(s,n)&&(t.push(n.i,e.i,s.i),il(e),il(e.next),e=i=s),e=e.next}while(e!==i);return Ar(e)}function jS(i,t,e,n,s,r){let o=i;do{let a=o.next.next;for(;a!==o.prev;){if(o.i!==a.i&&aM(o,a)){let l=T_(o,a);o=Ar(o,o.next),l=Ar(l,l.next),el(o,t,e,n,s,r,0),el(l,t,e,n,s,r,0);return}a=a.next}o=o.next}while(o!==i)}function QS(i,t,e,n){let s=[];for(let r=0,o=t.length;r<o;r++){let a=t[r]*n,l=r<o-1?t[r+1]*n:i.length,c=S_(i,a,l,n,!1);c===c.next&&(c.steiner=!0),s.push(oM(c))}s.sort(tM);for(let r=0;r<s.length;r++)e=eM(s[r],e);return e}function tM(i,t){let e=i.x-t.x;if(e===0&&(e=i.y-t.y,e===0)){let n=(i.next.y-i.y)/(i.next.x-i.x),s=(t.next.y-t.y)/(t.next.x-t.x);e=n-s}return e}function eM(i,t){let e=nM(i,t);if(!e)return t;let n=T_(e,i);return Ar(n,n.next),Ar(e,e.next)}function nM(i,t){let e=t,n=i.x,s=i.y,r=-1/0,o;if(zo(i,e))return e;do{if(zo(i,e.next))return e.next;if(s<=e.y&&s>=e.next.y&&e.next.y!==e.y){let u=e.x+(s-e.y)*(e.next.x-e.x)/(e.next.y-e.y);if(u<=n&&u>r&&(r=u,o=e.x<e.next.x?e:e.next,u===n))return o}e=e.next}while(e!==t);if(!o)return null;let a=o,l=o.x,c=o.y,h=1/0;e=o;do{if(n>=e.x&&e.x>=l&&n!==e.x&&M_(s<c?n:r,s,l,c,s<c?r:n,s,e.x,e.y)){let u=Math.abs(s-e.y)/(n-e.x);nl(e,i)&&(u<h||u===h&&(e.x>o.x||e.x===o.x&&iM(o,e)))&&(o=e,h=u)}e=e.next}while(e!==a);return o}function iM(i,t){return en(i.prev,i,t.prev)<0&&en(t.next,i,i.next)<0}function sM(i,t,e,n){let s=i;do s.z===0&&(s.z=Cf(s.x,s.y,t,e,n)),s.prevZ=s.prev,s.nextZ=s.next,s=s.next;while(s!==i);s.prevZ.nextZ=null,s.prevZ=null,rM(s)}function rM(i){let t,e=1;do{let n=i,s;i=null;let r=null;for(t=0;n;){t++;let o=n,a=0;for(let c=0;c<e&&(a++,o=o.nextZ,!!o);c++);let l=e;for(;a>0||l>0&&o;)a!==0&&(l===0||!o||n.z<=o.z)?(s=n,n=n.nextZ,a--):(s=o,o=o.nextZ,l--),r?r.nextZ=s:i=s,s.prevZ=r,r=s;n=o}r.nextZ=null,e*=2}while(t>1);return i}function Cf(i,t,e,n,s){return i=(i-e)*s|0,t=(t-n)*s|0,i=(i|i<<8)&16711935,i=(i|i<<4)&252645135,i=(i|i<<2)&858993459,i=(i|i<<1)&1431655765,t=(t|t<<8)&16711935,t=(t|t<<4)&252645135,t=(t|t<<2)&858993459,t=(t|t<<1)&1431655765,i|t<<1}function oM(i){let t=i,e=i;do(t.x<e.x||t.x===e.x&&t.y<e.y)&&(e=t),t=t.next;while(t!==i);return e}function M_(i,t,e,n,s,r,o,a){return(s-o)*(t-a)>=(i-o)*(r-a)&&(i-o)*(n-a)>=(e-o)*(t-a)&&(e-o)*(r-a)>=(s-o)*(n-a)}function Ca(i,t,e,n,s,r,o,a){return!(i===o&&t===a)&&M_(i,t,e,n,s,r,o,a)}function aM(i,t){return i.next.i!==t.i&&i.prev.i!==t.i&&!lM(i,t)&&(nl(i,t)&&nl(t,i)&&cM(i,t)&&(en(i.prev,i,t.prev)||en(i,t.prev,t))||zo(i,t)&&en(i.prev,i,i.next)>0&&en(t.prev,t,t.next)>0)}function en(i,t,e){return(t.y-i.y)*(e.x-t.x)-(t.x-i.x)*(e.y-t.y)}function zo(i,t){return i.x===t.x&&i.y===t.y}function w_(i,t,e,n){let s=$c(en(i,t,e)),r=$c(en(i,t,n)),o=$c(en(e,n,i)),a=$c(en(e,n,t));return!!(s!==r&&o!==a||s===0&&Xc(i,e,t)||r===0&&Xc(i,n,t)||o===0&&Xc(e,i,n)||a===0&&Xc(e,t,n))}function Xc(i,t,e){return t.x<=Math.max(i.x,e.x)&&t.x>=Math.min(i.x,e.x)&&t.y<=Math.max(i.y,e.y)&&t.y>=Math.min(i.y,e.y)}function $c(i){return i>0?1:i<0?-1:0}function lM(i,t){let e=i;do{if(e.i!==i.i&&e.next.i!==i.i&&e.i!==t.i&&e.next.i!==t.i&&w_(e,e.next,i,t))return!0;e=e.next}while(e!==i);return!1}function nl(i,t){return en(i.prev,i,i.next)<0?en(i,t,i.next)>=0&&en(i,i.prev,t)>=0:en(i,t,i.prev)<0||en(i,i.next,t)<0}function cM(i,t){let e=i,n=!1,s=(i.x+t.x)/2,r=(i.y+t.y)/2;do e.y>r!=e.next.y>r&&e.next.y!==e.y&&s<(e.next.x-e.x)*(r-e.y)/(e.next.y-e.y)+e.x&&(n=!n),e=e.next;while(e!==i);return n}function T_(i,t){let e=Rf(i.i,i.x,i.y),n=Rf(t.i,t.x,t.y),s=i.next,r=t.prev;return i.next=t,t.prev=i,e.next=s,s.prev=e,n.next=e,e.prev=n,r.next=n,n.prev=r,n}function P0(i,t,e,n){let s=Rf(i,t,e);return n?(s.next=n.next,s.prev=n,n.next.prev=s,n.next=s):(s.prev=s,s.next=s),s}function il(i){i.next.prev=i.prev,i.prev.next=i.next,i.prevZ&&(i.prevZ.nextZ=i.nextZ),i.nextZ&&(i.nextZ.prevZ=i.prevZ)}function Rf(i,t,e){return{i,x:t,y:e,prev:null,next:null,z:0,prevZ:null,nextZ:null,steiner:!1}}function hM(i,t,e,n){let s=0;for(let r=t,o=e-n;r<e;r+=n)s+=(i[o]-i[r])*(i[r+1]+i[o+1]),o=r;return s}var Pf=class{static triangulate(t,e,n=2){return YS(t,e,n)}},os=class i{static area(t){let e=t.length,n=0;for(let s=e-1,r=0;r<e;s=r++)n+=t[s].x*t[r].y-t[r].x*t[s].y;return n*.5}static isClockWise(t){return i.area(t)<0}static triangulateShape(t,e){let n=[],s=[],r=[];I0(t),L0(n,t);let o=t.length;e.forEach(I0);for(let l=0;l<e.length;l++)s.push(o),o+=e[l].length,L0(n,e[l]);let a=Pf.triangulate(n,s);for(let l=0;l<a.length;l+=3)r.push(a.slice(l,l+3));return r}};function I0(i){let t=i.length;t>2&&i[t-1].equals(i[0])&&i.pop()}function L0(i,t){for(let e=0;e<t.length;e++)i.push(t[e].x),i.push(t[e].y)}var sl=class i extends Sn{constructor(t=new Er([new gt(.5,.5),new gt(-.5,.5),new gt(-.5,-.5),new gt(.5,-.5)]),e={}){super(),this.type="ExtrudeGeometry",this.parameters={shapes:t,options:e},t=Array.isArray(t)?t:[t];let n=this,s=[],r=[];for(let a=0,l=t.length;a<l;a++){let c=t[a];o(c)}this.setAttribute("position",new Ge(s,3)),this.setAttribute("uv",new Ge(r,2)),this.computeVertexNormals();function o(a){let l=[],c=e.curveSegments!==void 0?e.curveSegments:12,h=e.steps!==void 0?e.steps:1,u=e.depth!==void 0?e.depth:1,d=e.bevelEnabled!==void 0?e.bevelEnabled:!0,f=e.bevelThickness!==void 0?e.bevelThickness:.2,p=e.bevelSize!==void 0?e.bevelSize:f-.1,y=e.bevelOffset!==void 0?e.bevelOffset:0,m=e.bevelSegments!==void 0?e.bevelSegments:3,g=e.extrudePath,v=e.UVGenerator!==void 0?e.UVGenerator:uM,E,b=!1,C,A,_,T;if(g){E=g.getSpacedPoints(h),b=!0,d=!1;let ot=g.isCatmullRomCurve3?g.closed:!1;C=g.computeFrenetFrames(h,ot),A=new B,_=new B,T=new B}d||(m=0,f=0,p=0,y=0);let O=a.extractPoints(c),L=O.shape,I=O.holes;if(!os.isClockWise(L)){L=L.reverse();for(let ot=0,vt=I.length;ot<vt;ot++){let yt=I[ot];os.isClockWise(yt)&&(I[ot]=yt.reverse())}}function W(ot){let yt=10000000000000001e-36,Ft=ot[0];for(let Dt=1;Dt<=ot.length;Dt++){let te=Dt%ot.length,Bt=ot[te],pe=Bt.x-Ft.x,ue=Bt.y-Ft.y,_e=pe*pe+ue*ue,U=Math.max(Math.abs(Bt.x),Math.abs(Bt.y),Math.abs(Ft.x),Math.abs(Ft.y)),St=yt*U*U;if(_e<=St){ot.splice(te,1),Dt--;continue}Ft=Bt}}W(L),I.forEach(W);let D=I.length,G=L;for(let ot=0;ot<D;ot++){let vt=I[ot];L=L.concat(vt)}function q(ot,vt,yt){return vt||le("ExtrudeGeometry: vec does not exist"),ot.clone().addScaledVector(vt,yt)}let z=L.length;function ct(ot,vt,yt){let Ft,Dt,te,Bt=ot.x-vt.x,pe=ot.y-vt.y,ue=yt.x-ot.x,_e=yt.y-ot.y,U=Bt*Bt+pe*pe,St=Bt*_e-pe*ue;if(Math.abs(St)>Number.EPSILON){let Xt=Math.sqrt(U),ce=Math.sqrt(ue*ue+_e*_e),Tt=vt.x-pe/Xt,Ne=vt.y+Bt/Xt,Yt=yt.x-_e/ce,Qt=yt.y+ue/ce,R=((Yt-Tt)*_e-(Qt-Ne)*ue)/(Bt*_e-pe*ue);Ft=Tt+Bt*R-ot.x,Dt=Ne+pe*R-ot.y;let S=Ft*Ft+Dt*Dt;if(S<=2)return new gt(Ft,Dt);te=Math.sqrt(S/2)}else{let Xt=!1;Bt>Number.EPSILON?ue>Number.EPSILON&&(Xt=!0):Bt<-Number.EPSILON?ue<-Number.EPSILON&&(Xt=!0):Math.sign(pe)===Math.sign(_e)&&(Xt=!0),Xt?(Ft=-pe,Dt=Bt,te=Math.sqrt(U)):(Ft=Bt,Dt=pe,te=Math.sqrt(U/2))}return new gt(Ft/te,Dt/te)}let K=[];for(let ot=0,vt=G.length,yt=vt-1,Ft=ot+1;ot<vt;ot++,yt++,Ft++)yt===vt&&(yt=0),Ft===vt&&(Ft=0),K[ot]=ct(G[ot],G[yt],G[Ft]);let Q=[],et,ft=K.concat();for(let ot=0,vt=D;ot<vt;ot++){let yt=I[ot];et=[];for(let Ft=0,Dt=yt.length,te=Dt-1,Bt=Ft+1;Ft<Dt;Ft++,te++,Bt++)te===Dt&&(te=0),Bt===Dt&&(Bt=0),et[Ft]=ct(yt[Ft],yt[te],yt[Bt]);Q.push(et),ft=ft.concat(et)}let ht;if(m===0)ht=os.triangulateShape(G,I);else{let ot=[],vt=[];for(let yt=0;yt<m;yt++){let Ft=yt/m,Dt=f*Math.cos(Ft*Math.PI/2),te=p*Math.sin(Ft*Math.PI/2)+y;for(let Bt=0,pe=G.length;Bt<pe;Bt++){let ue=q(G[Bt],K[Bt],te);Vt(ue.x,ue.y,-Dt),Ft===0&&ot.push(ue)}for(let Bt=0,pe=D;Bt<pe;Bt++){let ue=I[Bt];et=Q[Bt];let _e=[];for(let U=0,St=ue.length;U<St;U++){let Xt=q(ue[U],et[U],te);Vt(Xt.x,Xt.y,-Dt),Ft===0&&_e.push(Xt)}Ft===0&&vt.push(_e)}}ht=os.triangulateShape(ot,vt)}let tt=ht.length,_t=p+y;for(let ot=0;ot<z;ot++){let vt=d?q(L[ot],ft[ot],_t):L[ot];b?(_.copy(C.normals[0]).multiplyScalar(vt.x),A.copy(C.binormals[0]).multiplyScalar(vt.y),T.copy(E[0]).add(_).add(A),Vt(T.x,T.y,T.z)):Vt(vt.x,vt.y,0)}for(let ot=1;ot<=h;ot++)for(let vt=0;vt<z;vt++){let yt=d?q(L[vt],ft[vt],_t):L[vt];b?(_.copy(C.normals[ot]).multiplyScalar(yt.x),A.copy(C.binormals[ot]).multiplyScalar(yt.y),T.copy(E[ot]).add(_).add(A),Vt(T.x,T.y,T.z)):Vt(yt.x,yt.y,u/h*ot)}for(let ot=m-1;ot>=0;ot--){let vt=ot/m,yt=f*Math.cos(vt*Math.PI/2),Ft=p*Math.sin(vt*Math.PI/2)+y;for(let Dt=0,te=G.length;Dt<te;Dt++){let Bt=q(G[Dt],K[Dt],Ft);Vt(Bt.x,Bt.y,u+yt)}for(let Dt=0,te=I.length;Dt<te;Dt++){let Bt=I[Dt];et=Q[Dt];for(let pe=0,ue=Bt.length;pe<ue;pe++){let _e=q(Bt[pe],et[pe],Ft);b?Vt(_e.x,_e.y+E[h-1].y,E[h-1].x+yt):Vt(_e.x,_e.y,u+yt)}}}xt(),Lt();function xt(){let ot=s.length/3;if(d){let vt=0,yt=z*vt;for(let Ft=0;Ft<tt;Ft++){let Dt=ht[Ft];ie(Dt[2]+yt,Dt[1]+yt,Dt[0]+yt)}vt=h+m*2,yt=z*vt;for(let Ft=0;Ft<tt;Ft++){let Dt=ht[Ft];ie(Dt[0]+yt,Dt[1]+yt,Dt[2]+yt)}}else{for(let vt=0;vt<tt;vt++){let yt=ht[vt];ie(yt[2],yt[1],yt[0])}for(let vt=0;vt<tt;vt++){let yt=ht[vt];ie(yt[0]+z*h,yt[1]+z*h,yt[2]+z*h)}}n.addGroup(ot,s.length/3-ot,0)}function Lt(){let ot=s.length/3,vt=0;wt(G,vt),vt+=G.length;for(let yt=0,Ft=I.length;yt<Ft;yt++){let Dt=I[yt];wt(Dt,vt),vt+=Dt.length}n.addGroup(ot,s.length/3-ot,1)}function wt(ot,vt){let yt=ot.length;for(;--yt>=0;){let Ft=yt,Dt=yt-1;Dt<0&&(Dt=ot.length-1);for(let te=0,Bt=h+m*2;te<Bt;te++){let pe=z*te,ue=z*(te+1),_e=vt+Ft+pe,U=vt+Dt+pe,St=vt+Dt+ue,Xt=vt+Ft+ue;Kt(_e,U,St,Xt)}}}function Vt(ot,vt,yt){l.push(ot),l.push(vt),l.push(yt)}function ie(ot,vt,yt){se(ot),se(vt),se(yt);let Ft=s.length/3,Dt=v.generateTopUV(n,s,Ft-3,Ft-2,Ft-1);ne(Dt[0]),ne(Dt[1]),ne(Dt[2])}function Kt(ot,vt,yt,Ft){se(ot),se(vt),se(Ft),se(vt),se(yt),se(Ft);let Dt=s.length/3,te=v.generateSideWallUV(n,s,Dt-6,Dt-3,Dt-2,Dt-1);ne(te[0]),ne(te[1]),ne(te[3]),ne(te[1]),ne(te[2]),ne(te[3])}function se(ot){s.push(l[ot*3+0]),s.push(l[ot*3+1]),s.push(l[ot*3+2])}function ne(ot){r.push(ot.x),r.push(ot.y)}}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}toJSON(){let t=super.toJSON(),e=this.parameters.shapes,n=this.parameters.options;return dM(e,n,t)}static fromJSON(t,e){let n=[];for(let r=0,o=t.shapes.length;r<o;r++){let a=e[t.shapes[r]];n.push(a)}let s=t.options.extrudePath;return s!==void 0&&(t.options.extrudePath=new Af[s.type]().fromJSON(s)),new i(n,t.options)}},uM={generateTopUV:function(i,t,e,n,s){let r=t[e*3],o=t[e*3+1],a=t[n*3],l=t[n*3+1],c=t[s*3],h=t[s*3+1];return[new gt(r,o),new gt(a,l),new gt(c,h)]},generateSideWallUV:function(i,t,e,n,s,r){let o=t[e*3],a=t[e*3+1],l=t[e*3+2],c=t[n*3],h=t[n*3+1],u=t[n*3+2],d=t[s*3],f=t[s*3+1],p=t[s*3+2],y=t[r*3],m=t[r*3+1],g=t[r*3+2];return Math.abs(a-h)<Math.abs(o-c)?[new gt(o,1-l),new gt(c,1-u),new gt(d,1-p),new gt(y,1-g)]:[new gt(a,1-l),new gt(h,1-u),new gt(f,1-p),new gt(m,1-g)]}};function dM(i,t,e){if(e.shapes=[],Array.isArray(i))for(let n=0,s=i.length;n<s;n++){let r=i[n];e.shapes.push(r.uuid)}else e.shapes.push(i.uuid);return e.options=Object.assign({},t),t.extrudePath!==void 0&&(e.options.extrudePath=t.extrudePath.toJSON()),e}var Ns=class i extends Sn{constructor(t=1,e=1,n=1,s=1){super(),this.type="PlaneGeometry",this.parameters={width:t,height:e,widthSegments:n,heightSegments:s};let r=t/2,o=e/2,a=Math.floor(n),l=Math.floor(s),c=a+1,h=l+1,u=t/a,d=e/l,f=[],p=[],y=[],m=[];for(let g=0;g<h;g++){let v=g*d-o;for(let E=0;E<c;E++){let b=E*u-r;p.push(b,-v,0),y.push(0,0,1),m.push(E/a),m.push(1-g/l)}}for(let g=0;g<l;g++)for(let v=0;v<a;v++){let E=v+c*g,b=v+c*(g+1),C=v+1+c*(g+1),A=v+1+c*g;f.push(E,b,A),f.push(b,C,A)}this.setIndex(f),this.setAttribute("position",new Ge(p,3)),this.setAttribute("normal",new Ge(y,3)),this.setAttribute("uv",new Ge(m,2))}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.width,t.height,t.widthSegments,t.heightSegments)}};var rl=class i extends Sn{constructor(t=new Er([new gt(0,.5),new gt(-.5,-.5),new gt(.5,-.5)]),e=12){super(),this.type="ShapeGeometry",this.parameters={shapes:t,curveSegments:e};let n=[],s=[],r=[],o=[],a=0,l=0;if(Array.isArray(t)===!1)c(t);else for(let h=0;h<t.length;h++)c(t[h]),this.addGroup(a,l,h),a+=l,l=0;this.setIndex(n),this.setAttribute("position",new Ge(s,3)),this.setAttribute("normal",new Ge(r,3)),this.setAttribute("uv",new Ge(o,2));function c(h){let u=s.length/3,d=h.extractPoints(e),f=d.shape,p=d.holes;os.isClockWise(f)===!1&&(f=f.reverse());for(let m=0,g=p.length;m<g;m++){let v=p[m];os.isClockWise(v)===!0&&(p[m]=v.reverse())}let y=os.triangulateShape(f,p);for(let m=0,g=p.length;m<g;m++){let v=p[m];f=f.concat(v)}for(let m=0,g=f.length;m<g;m++){let v=f[m];s.push(v.x,v.y,0),r.push(0,0,1),o.push(v.x,v.y)}for(let m=0,g=y.length;m<g;m++){let v=y[m],E=v[0]+u,b=v[1]+u,C=v[2]+u;n.push(E,b,C),l+=3}}}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}toJSON(){let t=super.toJSON(),e=this.parameters.shapes;return fM(e,t)}static fromJSON(t,e){let n=[];for(let s=0,r=t.shapes.length;s<r;s++){let o=e[t.shapes[s]];n.push(o)}return new i(n,t.curveSegments)}};function fM(i,t){if(t.shapes=[],Array.isArray(i))for(let e=0,n=i.length;e<n;e++){let s=i[e];t.shapes.push(s.uuid)}else t.shapes.push(i.uuid);return t}var ol=class i extends Sn{constructor(t=1,e=32,n=16,s=0,r=Math.PI*2,o=0,a=Math.PI){super(),this.type="SphereGeometry",this.parameters={radius:t,widthSegments:e,heightSegments:n,phiStart:s,phiLength:r,thetaStart:o,thetaLength:a},e=Math.max(3,Math.floor(e)),n=Math.max(2,Math.floor(n));let l=Math.min(o+a,Math.PI),c=0,h=[],u=new B,d=new B,f=[],p=[],y=[],m=[];for(let g=0;g<=n;g++){let v=[],E=g/n,b=o+E*a,C=t*Math.cos(b),A=Math.sqrt(t*t-C*C),_=0;g===0&&o===0?_=.5/e:g===n&&l===Math.PI&&(_=-.5/e);for(let T=0;T<=e;T++){let O=T/e,L=s+O*r;u.x=-A*Math.cos(L),u.y=C,u.z=A*Math.sin(L),p.push(u.x,u.y,u.z),d.copy(u).normalize(),y.push(d.x,d.y,d.z),m.push(O+_,1-E),v.push(c++)}h.push(v)}for(let g=0;g<n;g++)for(let v=0;v<e;v++){let E=h[g][v+1],b=h[g][v],C=h[g+1][v],A=h[g+1][v+1];(g!==0||o>0)&&f.push(E,b,A),(g!==n-1||l<Math.PI)&&f.push(b,C,A)}this.setIndex(f),this.setAttribute("position",new Ge(p,3)),this.setAttribute("normal",new Ge(y,3)),this.setAttribute("uv",new Ge(m,2))}copy(t){return super.copy(t),this.parameters=Object.assign({},t.parameters),this}static fromJSON(t){return new i(t.radius,t.widthSegments,t.heightSegments,t.phiStart,t.phiLength,t.thetaStart,t.thetaLength)}};function Dr(i){let t={};for(let e in i){t[e]={};for(let n in i[e]){let s=i[e][n];if(D0(s))s.isRenderTargetTexture?(ee("UniformsUtils: Textures of render targets cannot be cloned via cloneUniforms() or mergeUniforms()."),t[e][n]=null):t[e][n]=s.clone();else if(Array.isArray(s))if(D0(s[0])){let r=[];for(let o=0,a=s.length;o<a;o++)r[o]=s[o].clone();t[e][n]=r}else t[e][n]=s.slice();else t[e][n]=s}}return t}function zn(i){let t={};for(let e=0;e<i.length;e++){let n=Dr(i[e]);for(let s in n)t[s]=n[s]}return t}function D0(i){return i&&(i.isColor||i.isMatrix3||i.isMatrix4||i.isVector2||i.isVector3||i.isVector4||i.isTexture||i.isQuaternion)}function pM(i){let t=[];for(let e=0;e<i.length;e++)t.push(i[e].clone());return t}function cp(i){let t=i.getRenderTarget();return t===null?i.outputColorSpace:t.isXRRenderTarget===!0?t.texture.colorSpace:Me.workingColorSpace}var E_={clone:Dr,merge:zn},mM=`void main() {
	gl_Position = projectionMatrix * modelViewMatrix * vec4( position, 1.0 );
}`,gM=`void main() {
	gl_FragColor = vec4( 1.0, 0.0, 0.0, 1.0 );
}`,Jn=class extends er{constructor(t){super(),this.isShaderMaterial=!0,this.type="ShaderMaterial",this.defines={},this.uniforms={},this.uniformsGroups=[],this.vertexShader=mM,this.fragmentShader=gM,this.linewidth=1,this.wireframe=!1,this.wireframeLinewidth=1,this.fog=!1,this.lights=!1,this.clipping=!1,this.forceSinglePass=!0,this.extensions={clipCullDistance:!1,multiDraw:!1},this.defaultAttributeValues={color:[1,1,1],uv:[0,0],uv1:[0,0]},this.index0AttributeName=void 0,this.uniformsNeedUpdate=!1,this.glslVersion=null,t!==void 0&&this.setValues(t)}copy(t){return super.copy(t),this.fragmentShader=t.fragmentShader,this.vertexShader=t.vertexShader,this.uniforms=Dr(t.uniforms),this.uniformsGroups=pM(t.uniformsGroups),this.defines=Object.assign({},t.defines),this.wireframe=t.wireframe,this.wireframeLinewidth=t.wireframeLinewidth,this.fog=t.fog,this.lights=t.lights,this.clipping=t.clipping,this.extensions=Object.assign({},t.extensions),this.glslVersion=t.glslVersion,this.defaultAttributeValues=Object.assign({},t.defaultAttributeValues),this.index0AttributeName=t.index0AttributeName,this.uniformsNeedUpdate=t.uniformsNeedUpdate,this}toJSON(t){let e=super.toJSON(t);e.glslVersion=this.glslVersion,e.uniforms={};for(let s in this.uniforms){let o=this.uniforms[s].value;o&&o.isTexture?e.uniforms[s]={type:"t",value:o.toJSON(t).uuid}:o&&o.isColor?e.uniforms[s]={type:"c",value:o.getHex()}:o&&o.isVector2?e.uniforms[s]={type:"v2",value:o.toArray()}:o&&o.isVector3?e.uniforms[s]={type:"v3",value:o.toArray()}:o&&o.isVector4?e.uniforms[s]={type:"v4",value:o.toArray()}:o&&o.isMatrix3?e.uniforms[s]={type:"m3",value:o.toArray()}:o&&o.isMatrix4?e.uniforms[s]={type:"m4",value:o.toArray()}:e.uniforms[s]={value:o}}Object.keys(this.defines).length>0&&(e.defines=this.defines),e.vertexShader=this.vertexShader,e.fragmentShader=this.fragmentShader,e.lights=this.lights,e.clipping=this.clipping;let n={};for(let s in this.extensions)this.extensions[s]===!0&&(n[s]=!0);return Object.keys(n).length>0&&(e.extensions=n),e}fromJSON(t,e){if(super.fromJSON(t,e),t.uniforms!==void 0)for(let n in t.uniforms){let s=t.uniforms[n];switch(this.uniforms[n]={},s.type){case"t":this.uniforms[n].value=e[s.value]||null;break;case"c":this.uniforms[n].value=new Ae().setHex(s.value);break;case"v2":this.uniforms[n].value=new gt().fromArray(s.value);break;case"v3":this.uniforms[n].value=new B().fromArray(s.value);break;case"v4":this.uniforms[n].value=new nn().fromArray(s.value);break;case"m3":this.uniforms[n].value=new de().fromArray(s.value);break;case"m4":this.uniforms[n].value=new We().fromArray(s.value);break;default:this.uniforms[n].value=s.value}}if(t.defines!==void 0&&(this.defines=t.defines),t.vertexShader!==void 0&&(this.vertexShader=t.vertexShader),t.fragmentShader!==void 0&&(this.fragmentShader=t.fragmentShader),t.glslVersion!==void 0&&(this.glslVersion=t.glslVersion),t.extensions!==void 0)for(let n in t.extensions)this.extensions[n]=t.extensions[n];return t.lights!==void 0&&(this.lights=t.lights),t.clipping!==void 0&&(this.clipping=t.clipping),this}},xh=class extends Jn{constructor(t){super(t),this.isRawShaderMaterial=!0,this.type="RawShaderMaterial"}};var vh=class extends er{constructor(t){super(),this.isMeshDepthMaterial=!0,this.type="MeshDepthMaterial",this.depthPacking=o_,this.map=null,this.alphaMap=null,this.displacementMap=null,this.displacementScale=1,this.displacementBias=0,this.wireframe=!1,this.wireframeLinewidth=1,this.setValues(t)}copy(t){return super.copy(t),this.depthPacking=t.depthPacking,this.map=t.map,this.alphaMap=t.alphaMap,this.displacementMap=t.displacementMap,this.displacementScale=t.displacementScale,this.displacementBias=t.displacementBias,this.wireframe=t.wireframe,this.wireframeLinewidth=t.wireframeLinewidth,this}},bh=class extends er{constructor(t){super(),this.isMeshDistanceMaterial=!0,this.type="MeshDistanceMaterial",this.map=null,this.alphaMap=null,this.displacementMap=null,this.displacementScale=1,this.displacementBias=0,this.setValues(t)}copy(t){return super.copy(t),this.map=t.map,this.alphaMap=t.alphaMap,this.displacementMap=t.displacementMap,this.displacementScale=t.displacementScale,this.displacementBias=t.displacementBias,this}};function Ao(i,t){return!i||i.constructor===t?i:typeof t.BYTES_PER_ELEMENT=="number"?new t(i):Array.prototype.slice.call(i)}function qc(i){return i!==void 0&&i.inTangents!==void 0&&i.outTangents!==void 0}var ir=class{constructor(t,e,n,s){this.parameterPositions=t,this._cachedIndex=0,this.resultBuffer=s!==void 0?s:new e.constructor(n),this.sampleValues=e,this.valueSize=n,this.settings=null,this.DefaultSettings_={}}evaluate(t){let e=this.parameterPositions,n=this._cachedIndex,s=e[n],r=e[n-1];n:{t:{let o;e:{i:if(!(t<s)){for(let a=n+2;;){if(s===void 0){if(t<r)break i;return n=e.length,this._cachedIndex=n,this.copySampleValue_(n-1)}if(n===a)break;if(r=s,s=e[++n],t<s)break t}o=e.length;break e}if(!(t>=r)){let a=e[1];t<a&&(n=2,r=a);for(let l=n-2;;){if(r===void 0)return this._cachedIndex=0,this.copySampleValue_(0);if(n===l)break;if(s=r,r=e[--n-1],t>=r)break t}o=n,n=0;break e}break n}for(;n<o;){let a=n+o>>>1;t<e[a]?o=a:n=a+1}if(s=e[n],r=e[n-1],r===void 0)return this._cachedIndex=0,this.copySampleValue_(0);if(s===void 0)return n=e.length,this._cachedIndex=n,this.copySampleValue_(n-1)}this._cachedIndex=n,this.intervalChanged_(n,r,s)}return this.interpolate_(n,r,t,s)}getSettings_(){return this.settings||this.DefaultSettings_}copySampleValue_(t){let e=this.resultBuffer,n=this.sampleValues,s=this.valueSize,r=t*s;for(let o=0;o!==s;++o)e[o]=n[r+o];return e}interpolate_(){throw new Error("THREE.Interpolant: Call to abstract method.")}intervalChanged_(){}},Sh=class extends ir{constructor(t,e,n,s){super(t,e,n,s),this._weightPrev=-0,this._offsetPrev=-0,this._weightNext=-0,this._offsetNext=-0,this.DefaultSettings_={endingStart:Mf,endingEnd:Mf}}intervalChanged_(t,e,n){let s=this.parameterPositions,r=t-2,o=t+1,a=s[r],l=s[o];if(a===void 0)switch(this.getSettings_().endingStart){case wf:r=t,a=2*e-n;break;case Tf:r=s.length-2,a=e+s[r]-s[r+1];break;default:r=t,a=n}if(l===void 0)switch(this.getSettings_().endingEnd){case wf:o=t,l=2*n-e;break;case Tf:o=1,l=n+s[1]-s[0];break;default:o=t-1,l=e}let c=(n-e)*.5,h=this.valueSize;this._weightPrev=c/(e-a),this._weightNext=c/(l-n),this._offsetPrev=r*h,this._offsetNext=o*h}interpolate_(t,e,n,s){let r=this.resultBuffer,o=this.sampleValues,a=this.valueSize,l=t*a,c=l-a,h=this._offsetPrev,u=this._offsetNext,d=this._weightPrev,f=this._weightNext,p=(n-e)/(s-e),y=p*p,m=y*p,g=-d*m+2*d*y-d*p,v=(1+d)*m+(-1.5-2*d)*y+(-.5+d)*p+1,E=(-1-f)*m+(1.5+f)*y+.5*p,b=f*m-f*y;for(let C=0;C!==a;++C)r[C]=g*o[h+C]+v*o[c+C]+E*o[l+C]+b*o[u+C];return r}},Mh=class extends ir{constructor(t,e,n,s){super(t,e,n,s)}interpolate_(t,e,n,s){let r=this.resultBuffer,o=this.sampleValues,a=this.valueSize,l=t*a,c=l-a,h=(n-e)/(s-e),u=1-h;for(let d=0;d!==a;++d)r[d]=o[c+d]*u+o[l+d]*h;return r}},wh=class extends ir{constructor(t,e,n,s){super(t,e,n,s)}interpolate_(t){return this.copySampleValue_(t-1)}},Th=class extends ir{interpolate_(t,e,n,s){let r=this.resultBuffer,o=this.sampleValues,a=this.valueSize,l=t*a,c=l-a,h=this.inTangents,u=this.outTangents;if(!h||!u){let p=(n-e)/(s-e),y=1-p;for(let m=0;m!==a;++m)r[m]=o[c+m]*y+o[l+m]*p;return r}let d=a*2,f=t-1;for(let p=0;p!==a;++p){let y=o[c+p],m=o[l+p],g=f*d+p*2,v=u[g],E=u[g+1],b=t*d+p*2,C=h[b],A=h[b+1],_=yM(n,e,v,C,s);r[p]=A_(_,y,E,A,m)}return r}};function A_(i,t,e,n,s){let r=1-i;return r*r*r*t+3*r*r*i*e+3*r*i*i*n+i*i*i*s}function _M(i,t,e,n,s){let r=1-i;return 3*r*r*(e-t)+6*r*i*(n-e)+3*i*i*(s-n)}function yM(i,t,e,n,s){let r=(i-t)/(s-t);for(let o=0;o<8;o++){let a=A_(r,t,e,n,s)-i;if(Math.abs(a)<1e-10)break;let l=_M(r,t,e,n,s);if(Math.abs(l)<1e-10)break;r=Math.max(0,Math.min(1,r-a/l))}return r}var gi=class{constructor(t,e,n,s){if(t===void 0)throw new Error("THREE.KeyframeTrack: track name is undefined");if(e===void 0||e.length===0)throw new Error("THREE.KeyframeTrack: no keyframes in track named "+t);this.name=t,this.times=Ao(e,this.TimeBufferType),this.values=Ao(n,this.ValueBufferType),this.setInterpolation(s||this.DefaultInterpolation)}static toJSON(t){let e=t.constructor,n;if(e.toJSON!==this.toJSON)n=e.toJSON(t);else{n={name:t.name,times:Ao(t.times,Array),values:Ao(t.values,Array)};let s=t.getInterpolation();s!==t.DefaultInterpolation&&(n.interpolation=s),qc(t.settings)&&(n.settings={inTangents:Ao(t.settings.inTangents,Array),outTangents:Ao(t.settings.outTangents,Array)})}return n.type=t.ValueTypeName,n}InterpolantFactoryMethodDiscrete(t){return new wh(this.times,this.values,this.getValueSize(),t)}InterpolantFactoryMethodLinear(t){return new Mh(this.times,this.values,this.getValueSize(),t)}InterpolantFactoryMethodSmooth(t){return new Sh(this.times,this.values,this.getValueSize(),t)}InterpolantFactoryMethodBezier(t){let e=new Th(this.times,this.values,this.getValueSize(),t);return this.settings&&(e.inTangents=this.settings.inTangents,e.outTangents=this.settings.outTangents),e}setInterpolation(t){let e;switch(t){case Da:e=this.InterpolantFactoryMethodDiscrete;break;case ah:e=this.InterpolantFactoryMethodLinear;break;case Kc:e=this.InterpolantFactoryMethodSmooth;break;case Sf:e=this.InterpolantFactoryMethodBezier;break}if(e===void 0){let n="unsupported interpolation for "+this.ValueTypeName+" keyframe track named "+this.name;if(this.createInterpolant===void 0)if(t!==this.DefaultInterpolation)this.setInterpolation(this.DefaultInterpolation);else throw new Error(n);return ee("KeyframeTrack:",n),this}return this.createInterpolant=e,this}getInterpolation(){switch(this.createInterpolant){case this.InterpolantFactoryMethodDiscrete:return Da;case this.InterpolantFactoryMethodLinear:return ah;case this.InterpolantFactoryMethodSmooth:return Kc;case this.InterpolantFactoryMethodBezier:return Sf}}getValueSize(){return this.values.length/this.times.length}shift(t){if(t!==0){let e=this.times;for(let n=0,s=e.length;n!==s;++n)e[n]+=t;qc(this.settings)&&(N0(this.settings.inTangents,t),N0(this.settings.outTangents,t))}return this}scale(t){if(t!==1){let e=this.times;for(let n=0,s=e.length;n!==s;++n)e[n]*=t;qc(this.settings)&&(U0(this.settings.inTangents,t),U0(this.settings.outTangents,t))}return this}trim(t,e){let n=this.times,s=n.length,r=0,o=s-1;for(;r!==s&&n[r]<t;)++r;for(;o!==-1&&n[o]>e;)--o;if(++o,r!==0||o!==s){r>=o&&(o=Math.max(o,1),r=o-1);let a=this.getValueSize();this.times=n.slice(r,o),this.values=this.values.slice(r*a,o*a)}return this}validate(){let t=!0,e=this.getValueSize();e-Math.floor(e)!==0&&(le("KeyframeTrack: Invalid value size in track.",this),t=!1);let n=this.times,s=this.values,r=n.length;r===0&&(le("KeyframeTrack: Track is empty.",this),t=!1);let o=null;for(let a=0;a!==r;a++){let l=n[a];if(typeof l=="number"&&isNaN(l)){le("KeyframeTrack: Time is not a valid number.",this,a,l),t=!1;break}if(o!==null&&o>l){le("KeyframeTrack: Out of order keys.",this,a,l,o),t=!1;break}o=l}if(s!==void 0&&aS(s))for(let a=0,l=s.length;a!==l;++a){let c=s[a];if(isNaN(c)){le("KeyframeTrack: Value is not a valid number.",this,a,c),t=!1;break}}return t}optimize(){let t=this.times.slice(),e=this.values.slice(),n=this.getValueSize(),s=this.getInterpolation()===Kc,r=t.length-1,o=1;for(let a=1;a<r;++a){let l=!1,c=t[a],h=t[a+1];if(c!==h&&(a!==1||c!==t[0]))if(s)l=!0;else{let u=a*n,d=u-n,f=u+n;for(let p=0;p!==n;++p){let y=e[u+p];if(y!==e[d+p]||y!==e[f+p]){l=!0;break}}}if(l){if(a!==o){t[o]=t[a];let u=a*n,d=o*n;for(let f=0;f!==n;++f)e[d+f]=e[u+f]}++o}}if(r>0){t[o]=t[r];for(let a=r*n,l=o*n,c=0;c!==n;++c)e[l+c]=e[a+c];++o}return o!==t.length?(this.times=t.slice(0,o),this.values=e.slice(0,o*n)):(this.times=t,this.values=e),this}clone(){let t=this.times.slice(),e=this.values.slice(),n=this.constructor,s=new n(this.name,t,e);return s.createInterpolant=this.createInterpolant,qc(this.settings)&&(s.settings={inTangents:this.settings.inTangents.slice(),outTangents:this.settings.outTangents.slice()}),s}};function N0(i,t){for(let e=0,n=i.length;e!==n;e+=2)i[e]+=t}function U0(i,t){for(let e=0,n=i.length;e!==n;e+=2)i[e]*=t}gi.prototype.ValueTypeName="";gi.prototype.TimeBufferType=Float32Array;gi.prototype.ValueBufferType=Float32Array;gi.prototype.DefaultInterpolation=ah;var sr=class extends gi{constructor(t,e,n){super(t,e,n)}};sr.prototype.ValueTypeName="bool";sr.prototype.ValueBufferType=Array;sr.prototype.DefaultInterpolation=Da;sr.prototype.InterpolantFactoryMethodLinear=void 0;sr.prototype.InterpolantFactoryMethodSmooth=void 0;var Eh=class extends gi{constructor(t,e,n,s){super(t,e,n,s)}};Eh.prototype.ValueTypeName="color";var Ah=class extends gi{constructor(t,e,n,s){super(t,e,n,s)}};Ah.prototype.ValueTypeName="number";var Ch=class extends ir{constructor(t,e,n,s){super(t,e,n,s)}interpolate_(t,e,n,s){let r=this.resultBuffer,o=this.sampleValues,a=this.valueSize,l=(n-e)/(s-e),c=t*a;for(let h=c+a;c!==h;c+=4)di.slerpFlat(r,0,o,c-a,o,c,l);return r}},al=class extends gi{constructor(t,e,n,s){super(t,e,n,s)}InterpolantFactoryMethodLinear(t){return new Ch(this.times,this.values,this.getValueSize(),t)}};al.prototype.ValueTypeName="quaternion";al.prototype.InterpolantFactoryMethodSmooth=void 0;var rr=class extends gi{constructor(t,e,n){super(t,e,n)}};rr.prototype.ValueTypeName="string";rr.prototype.ValueBufferType=Array;rr.prototype.DefaultInterpolation=Da;rr.prototype.InterpolantFactoryMethodLinear=void 0;rr.prototype.InterpolantFactoryMethodSmooth=void 0;var Rh=class extends gi{constructor(t,e,n,s){super(t,e,n,s)}};Rh.prototype.ValueTypeName="vector";var Ph=class{constructor(t,e,n){let s=this,r=!1,o=0,a=0,l,c=[];this.onStart=void 0,this.onLoad=t,this.onProgress=e,this.onError=n,this._abortController=null,this.itemStart=function(h){a++,r===!1&&s.onStart!==void 0&&s.onStart(h,o,a),r=!0},this.itemEnd=function(h){o++,s.onProgress!==void 0&&s.onProgress(h,o,a),o===a&&(r=!1,s.onLoad!==void 0&&s.onLoad())},this.itemError=function(h){s.onError!==void 0&&s.onError(h)},this.resolveURL=function(h){return h=h.normalize("NFC"),l?l(h):h},this.setURLModifier=function(h){return l=h,this},this.addHandler=function(h,u){return c.push(h,u),this},this.removeHandler=function(h){let u=c.indexOf(h);return u!==-1&&c.splice(u,2),this},this.getHandler=function(h){for(let u=0,d=c.length;u<d;u+=2){let f=c[u],p=c[u+1];if(f.global&&(f.lastIndex=0),f.test(h))return p}return null},this.abort=function(){return this.abortController.abort(),this._abortController=null,this}}get abortController(){return this._abortController||(this._abortController=new AbortController),this._abortController}},C_=new Ph,Ih=class{constructor(t){this.manager=t!==void 0?t:C_,this.crossOrigin="anonymous",this.withCredentials=!1,this.path="",this.resourcePath="",this.requestHeader={},this.priority="auto",this.cache="default",typeof __THREE_DEVTOOLS__<"u"&&__THREE_DEVTOOLS__.dispatchEvent(new CustomEvent("observe",{detail:this}))}load(){}loadAsync(t,e){let n=this;return new Promise(function(s,r){n.load(t,s,e,r)})}parse(){}setCrossOrigin(t){return this.crossOrigin=t,this}setWithCredentials(t){return this.withCredentials=t,this}setPath(t){return this.path=t,this}setResourcePath(t){return this.resourcePath=t,this}setRequestHeader(t){return this.requestHeader=t,this}setPriority(t){return this.priority=t,this}setCache(t){return this.cache=t,this}abort(){return this}};Ih.DEFAULT_MATERIAL_NAME="__DEFAULT";var Yc=new B,Zc=new di,ss=new B,ll=class extends pi{constructor(){super(),this.isCamera=!0,this.type="Camera",this.matrixWorldInverse=new We,this.projectionMatrix=new We,this.projectionMatrixInverse=new We,this.coordinateSystem=Ei,this._reversedDepth=!1}get reversedDepth(){return this._reversedDepth}copy(t,e){return super.copy(t,e),this.matrixWorldInverse.copy(t.matrixWorldInverse),this.projectionMatrix.copy(t.projectionMatrix),this.projectionMatrixInverse.copy(t.projectionMatrixInverse),this.coordinateSystem=t.coordinateSystem,this}getWorldDirection(t){return super.getWorldDirection(t).negate()}updateMatrixWorld(t){super.updateMatrixWorld(t),this.matrixWorld.decompose(Yc,Zc,ss),ss.x===1&&ss.y===1&&ss.z===1?this.matrixWorldInverse.copy(this.matrixWorld).invert():this.matrixWorldInverse.compose(Yc,Zc,ss.set(1,1,1)).invert()}updateWorldMatrix(t,e,n=!1){super.updateWorldMatrix(t,e,n),this.matrixWorld.decompose(Yc,Zc,ss),ss.x===1&&ss.y===1&&ss.z===1?this.matrixWorldInverse.copy(this.matrixWorld).invert():this.matrixWorldInverse.compose(Yc,Zc,ss.set(1,1,1)).invert()}clone(){return new this.constructor().copy(this)}},js=new B,k0=new gt,O0=new gt,qn=class extends ll{constructor(t=50,e=1,n=.1,s=2e3){super(),this.isPerspectiveCamera=!0,this.type="PerspectiveCamera",this.fov=t,this.zoom=1,this.near=n,this.far=s,this.focus=10,this.aspect=e,this.view=null,this.filmGauge=35,this.filmOffset=0,this.updateProjectionMatrix()}copy(t,e){return super.copy(t,e),this.fov=t.fov,this.zoom=t.zoom,this.near=t.near,this.far=t.far,this.focus=t.focus,this.aspect=t.aspect,this.view=t.view===null?null:Object.assign({},t.view),this.filmGauge=t.filmGauge,this.filmOffset=t.filmOffset,this}setFocalLength(t){let e=.5*this.getFilmHeight()/t;this.fov=No*2*Math.atan(e),this.updateProjectionMatrix()}getFocalLength(){let t=Math.tan(Po*.5*this.fov);return .5*this.getFilmHeight()/t}getEffectiveFOV(){return No*2*Math.atan(Math.tan(Po*.5*this.fov)/this.zoom)}getFilmWidth(){return this.filmGauge*Math.min(this.aspect,1)}getFilmHeight(){return this.filmGauge/Math.max(this.aspect,1)}getViewBounds(t,e,n){js.set(-1,-1,.5).applyMatrix4(this.projectionMatrixInverse),e.set(js.x,js.y).multiplyScalar(-t/js.z),js.set(1,1,.5).applyMatrix4(this.projectionMatrixInverse),n.set(js.x,js.y).multiplyScalar(-t/js.z)}getViewSize(t,e){return this.getViewBounds(t,k0,O0),e.subVectors(O0,k0)}setViewOffset(t,e,n,s,r,o){this.aspect=t/e,this.view===null&&(this.view={enabled:!0,fullWidth:1,fullHeight:1,offsetX:0,offsetY:0,width:1,height:1}),this.view.enabled=!0,this.view.fullWidth=t,this.view.fullHeight=e,this.view.offsetX=n,this.view.offsetY=s,this.view.width=r,this.view.height=o,this.updateProjectionMatrix()}clearViewOffset(){this.view!==null&&(this.view.enabled=!1),this.updateProjectionMatrix()}updateProjectionMatrix(){let t=this.near,e=t*Math.tan(Po*.5*this.fov)/this.zoom,n=2*e,s=this.aspect*n,r=-.5*s,o=this.view;if(this.view!==null&&this.view.enabled){let l=o.fullWidth,c=o.fullHeight;r+=o.offsetX*s/l,e-=o.offsetY*n/c,s*=o.width/l,n*=o.height/c}let a=this.filmOffset;a!==0&&(r+=t*a/this.getFilmWidth()),this.projectionMatrix.makePerspective(r,r+s,e,e-n,t,this.far,this.coordinateSystem,this.reversedDepth),this.projectionMatrixInverse.copy(this.projectionMatrix).invert()}toJSON(t){let e=super.toJSON(t);return e.object.fov=this.fov,e.object.zoom=this.zoom,e.object.near=this.near,e.object.far=this.far,e.object.focus=this.focus,e.object.aspect=this.aspect,this.view!==null&&(e.object.view=Object.assign({},this.view)),e.object.filmGauge=this.filmGauge,e.object.filmOffset=this.filmOffset,e}};var Gi=class extends ll{constructor(t=-1,e=1,n=1,s=-1,r=.1,o=2e3){super(),this.isOrthographicCamera=!0,this.type="OrthographicCamera",this.zoom=1,this.view=null,this.left=t,this.right=e,this.top=n,this.bottom=s,this.near=r,this.far=o,this.updateProjectionMatrix()}copy(t,e){return super.copy(t,e),this.left=t.left,this.right=t.right,this.top=t.top,this.bottom=t.bottom,this.near=t.near,this.far=t.far,this.zoom=t.zoom,this.view=t.view===null?null:Object.assign({},t.view),this}setViewOffset(t,e,n,s,r,o){this.view===null&&(this.view={enabled:!0,fullWidth:1,fullHeight:1,offsetX:0,offsetY:0,width:1,height:1}),this.view.enabled=!0,this.view.fullWidth=t,this.view.fullHeight=e,this.view.offsetX=n,this.view.offsetY=s,this.view.width=r,this.view.height=o,this.updateProjectionMatrix()}clearViewOffset(){this.view!==null&&(this.view.enabled=!1),this.updateProjectionMatrix()}updateProjectionMatrix(){let t=(this.right-this.left)/(2*this.zoom),e=(this.top-this.bottom)/(2*this.zoom),n=(this.right+this.left)/2,s=(this.top+this.bottom)/2,r=n-t,o=n+t,a=s+e,l=s-e;if(this.view!==null&&this.view.enabled){let c=(this.right-this.left)/this.view.fullWidth/this.zoom,h=(this.top-this.bottom)/this.view.fullHeight/this.zoom;r+=c*this.view.offsetX,o=r+c*this.view.width,a-=h*this.view.offsetY,l=a-h*this.view.height}this.projectionMatrix.makeOrthographic(r,o,a,l,this.near,this.far,this.coordinateSystem,this.reversedDepth),this.projectionMatrixInverse.copy(this.projectionMatrix).invert()}toJSON(t){let e=super.toJSON(t);return e.object.zoom=this.zoom,e.object.left=this.left,e.object.right=this.right,e.object.top=this.top,e.object.bottom=this.bottom,e.object.near=this.near,e.object.far=this.far,this.view!==null&&(e.object.view=Object.assign({},this.view)),e}};var Co=-90,Ro=1,Go=class extends pi{constructor(t,e,n){super(),this.type="CubeCamera",this.renderTarget=n,this.coordinateSystem=null,this.activeMipmapLevel=0;let s=new qn(Co,Ro,t,e);s.layers=this.layers,this.add(s);let r=new qn(Co,Ro,t,e);r.layers=this.layers,this.add(r);let o=new qn(Co,Ro,t,e);o.layers=this.layers,this.add(o);let a=new qn(Co,Ro,t,e);a.layers=this.layers,this.add(a);let l=new qn(Co,Ro,t,e);l.layers=this.layers,this.add(l);let c=new qn(Co,Ro,t,e);c.layers=this.layers,this.add(c)}updateCoordinateSystem(){let t=this.coordinateSystem,e=this.children.concat(),[n,s,r,o,a,l]=e;for(let c of e)this.remove(c);if(t===Ei)n.up.set(0,1,0),n.lookAt(1,0,0),s.up.set(0,1,0),s.lookAt(-1,0,0),r.up.set(0,0,-1),r.lookAt(0,1,0),o.up.set(0,0,1),o.lookAt(0,-1,0),a.up.set(0,1,0),a.lookAt(0,0,1),l.up.set(0,1,0),l.lookAt(0,0,-1);else if(t===ka)n.up.set(0,-1,0),n.lookAt(-1,0,0),s.up.set(0,-1,0),s.lookAt(1,0,0),r.up.set(0,0,1),r.lookAt(0,1,0),o.up.set(0,0,-1),o.lookAt(0,-1,0),a.up.set(0,-1,0),a.lookAt(0,0,1),l.up.set(0,-1,0),l.lookAt(0,0,-1);else throw new Error("THREE.CubeCamera.updateCoordinateSystem(): Invalid coordinate system: "+t);for(let c of e)this.add(c),c.updateMatrixWorld()}update(t,e){this.parent===null&&this.updateMatrixWorld();let{renderTarget:n,activeMipmapLevel:s}=this;this.coordinateSystem!==t.coordinateSystem&&(this.coordinateSystem=t.coordinateSystem,this.updateCoordinateSystem());let[r,o,a,l,c,h]=this.children,u=t.getRenderTarget(),d=t.getActiveCubeFace(),f=t.getActiveMipmapLevel(),p=t.xr.enabled;t.xr.enabled=!1;let y=n.texture.mipmapsAutoUpdate;n.texture.mipmapsAutoUpdate=!1;let m=!1;t.isWebGLRenderer===!0?m=t.state.buffers.depth.getReversed():m=t.reversedDepthBuffer,t.setRenderTarget(n,0,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,r),t.setRenderTarget(n,1,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,o),t.setRenderTarget(n,2,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,a),t.setRenderTarget(n,3,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,l),t.setRenderTarget(n,4,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,c),n.texture.mipmapsAutoUpdate=y,t.setRenderTarget(n,5,s),m&&t.autoClear===!1&&t.clearDepth(),t.render(e,h),t.setRenderTarget(u,d,f),t.xr.enabled=p,n.texture.needsPMREMUpdate=!0}},Lh=class extends qn{constructor(t=[]){super(),this.isArrayCamera=!0,this.isMultiViewCamera=!1,this.cameras=t,this.perCameraFrustumCulled=!1}};var hp="\\[\\]\\.:\\/",xM=new RegExp("["+hp+"]","g"),up="[^"+hp+"]",vM="[^"+hp.replace("\\.","")+"]",bM=/((?:WC+[\/:])*)/.source.replace("WC",up),SM=/(WCOD+)?/.source.replace("WCOD",vM),MM=/(?:\.(WC+)(?:\[(.+)\])?)?/.source.replace("WC",up),wM=/\.(WC+)(?:\[(.+)\])?/.source.replace("WC",up),TM=new RegExp("^"+bM+SM+MM+wM+"$"),EM=["material","materials","bones","map"],If=class{constructor(t,e,n){let s=n||Je.parseTrackName(e);this._targetGroup=t,this._bindings=t.subscribe_(e,s)}getValue(t,e){this.bind();let n=this._targetGroup.nCachedObjects_,s=this._bindings[n];s!==void 0&&s.getValue(t,e)}setValue(t,e){let n=this._bindings;for(let s=this._targetGroup.nCachedObjects_,r=n.length;s!==r;++s)n[s].setValue(t,e)}bind(){let t=this._bindings;for(let e=this._targetGroup.nCachedObjects_,n=t.length;e!==n;++e)t[e].bind()}unbind(){let t=this._bindings;for(let e=this._targetGroup.nCachedObjects_,n=t.length;e!==n;++e)t[e].unbind()}},Je=class i{constructor(t,e,n){this.path=e,this.parsedPath=n||i.parseTrackName(e),this.node=i.findNode(t,this.parsedPath.nodeName),this.rootNode=t,this.getValue=this._getValue_unbound,this.setValue=this._setValue_unbound}static create(t,e,n){return t&&t.isAnimationObjectGroup?new i.Composite(t,e,n):new i(t,e,n)}static sanitizeNodeName(t){return t.replace(/\s/g,"_").replace(xM,"")}static parseTrackName(t){let e=TM.exec(t);if(e===null)throw new Error("THREE.PropertyBinding: Cannot parse trackName: "+t);let n={nodeName:e[2],objectName:e[3],objectIndex:e[4],propertyName:e[5],propertyIndex:e[6]},s=n.nodeName&&n.nodeName.lastIndexOf(".");if(s!==void 0&&s!==-1){let r=n.nodeName.substring(s+1);EM.indexOf(r)!==-1&&(n.nodeName=n.nodeName.substring(0,s),n.objectName=r)}if(n.propertyName===null||n.propertyName.length===0)throw new Error("THREE.PropertyBinding: can not parse propertyName from trackName: "+t);return n}static findNode(t,e){if(e===void 0||e===""||e==="."||e===-1||e===t.name||e===t.uuid)return t;if(t.skeleton){let n=t.skeleton.getBoneByName(e);if(n!==void 0)return n}if(t.children){let n=function(r){for(let o=0;o<r.length;o++){let a=r[o];if(a.name===e||a.uuid===e)return a;let l=n(a.children);if(l)return l}return null},s=n(t.children);if(s)return s}return null}_getValue_unavailable(){}_setValue_unavailable(){}_getValue_direct(t,e){t[e]=this.targetObject[this.propertyName]}_getValue_array(t,e){let n=this.resolvedProperty;for(let s=0,r=n.length;s!==r;++s)t[e++]=n[s]}_getValue_arrayElement(t,e){t[e]=this.resolvedProperty[this.propertyIndex]}_getValue_toArray(t,e){this.resolvedProperty.toArray(t,e)}_setValue_direct(t,e){this.targetObject[this.propertyName]=t[e]}_setValue_direct_setNeedsUpdate(t,e){this.targetObject[this.propertyName]=t[e],this.targetObject.needsUpdate=!0}_setValue_direct_setMatrixWorldNeedsUpdate(t,e){this.targetObject[this.propertyName]=t[e],this.targetObject.matrixWorldNeedsUpdate=!0}_setValue_array(t,e){let n=this.resolvedProperty;for(let s=0,r=n.length;s!==r;++s)n[s]=t[e++]}_setValue_array_setNeedsUpdate(t,e){let n=this.resolvedProperty;for(let s=0,r=n.length;s!==r;++s)n[s]=t[e++];this.targetObject.needsUpdate=!0}_setValue_array_setMatrixWorldNeedsUpdate(t,e){let n=this.resolvedProperty;for(let s=0,r=n.length;s!==r;++s)n[s]=t[e++];this.targetObject.matrixWorldNeedsUpdate=!0}_setValue_arrayElement(t,e){this.resolvedProperty[this.propertyIndex]=t[e]}_setValue_arrayElement_setNeedsUpdate(t,e){this.resolvedProperty[this.propertyIndex]=t[e],this.targetObject.needsUpdate=!0}_setValue_arrayElement_setMatrixWorldNeedsUpdate(t,e){this.resolvedProperty[this.propertyIndex]=t[e],this.targetObject.matrixWorldNeedsUpdate=!0}_setValue_fromArray(t,e){this.resolvedProperty.fromArray(t,e)}_setValue_fromArray_setNeedsUpdate(t,e){this.resolvedProperty.fromArray(t,e),this.targetObject.needsUpdate=!0}_setValue_fromArray_setMatrixWorldNeedsUpdate(t,e){this.resolvedProperty.fromArray(t,e),this.targetObject.matrixWorldNeedsUpdate=!0}_getValue_unbound(t,e){this.bind(),this.getValue(t,e)}_setValue_unbound(t,e){this.bind(),this.setValue(t,e)}bind(){let t=this.node,e=this.parsedPath,n=e.objectName,s=e.propertyName,r=e.propertyIndex;if(t||(t=i.findNode(this.rootNode,e.nodeName),this.node=t),this.getValue=this._getValue_unavailable,this.setValue=this._setValue_unavailable,!t){ee("PropertyBinding: No target node found for track: "+this.path+".");return}if(n){let c=e.objectIndex;switch(n){case"materials":if(!t.material){le("PropertyBinding: Can not bind to material as node does not have a material.",this);return}if(!t.material.materials){le("PropertyBinding: Can not bind to material.materials as node.material does not have a materials array.",this);return}t=t.material.materials;break;case"bones":if(!t.skeleton){le("PropertyBinding: Can not bind to bones as node does not have a skeleton.",this);return}t=t.skeleton.bones;for(let h=0;h<t.length;h++)if(t[h].name===c){c=h;break}break;case"map":if("map"in t){t=t.map;break}if(!t.material){le("PropertyBinding: Can not bind to material as node does not have a material.",this);return}if(!t.material.map){le("PropertyBinding: Can not bind to material.map as node.material does not have a map.",this);return}t=t.material.map;break;default:if(t[n]===void 0){le("PropertyBinding: Can not bind to objectName of node undefined.",this);return}t=t[n]}if(c!==void 0){if(t[c]===void 0){le("PropertyBinding: Trying to bind to objectIndex of objectName, but is undefined.",this,t);return}t=t[c]}}let o=t[s];if(o===void 0){let c=e.nodeName;le("PropertyBinding: Trying to update property for track: "+c+"."+s+" but it wasn't found.",t);return}let a=this.Versioning.None;this.targetObject=t,t.isMaterial===!0?a=this.Versioning.NeedsUpdate:t.isObject3D===!0&&(a=this.Versioning.MatrixWorldNeedsUpdate);let l=this.BindingType.Direct;if(r!==void 0){if(s==="morphTargetInfluences"){if(!t.geometry){le("PropertyBinding: Can not bind to morphTargetInfluences because node does not have a geometry.",this);return}if(!t.geometry.morphAttributes){le("PropertyBinding: Can not bind to morphTargetInfluences because node does not have a geometry.morphAttributes.",this);return}t.morphTargetDictionary[r]!==void 0&&(r=t.morphTargetDictionary[r])}l=this.BindingType.ArrayElement,this.resolvedProperty=o,this.propertyIndex=r}else o.fromArray!==void 0&&o.toArray!==void 0?(l=this.BindingType.HasFromToArray,this.resolvedProperty=o):Array.isArray(o)?(l=this.BindingType.EntireArray,this.resolvedProperty=o):this.propertyName=s;this.getValue=this.GetterByBindingType[l],this.setValue=this.SetterByBindingTypeAndVersioning[l][a]}unbind(){this.node=null,this.getValue=this._getValue_unbound,this.setValue=this._setValue_unbound}};Je.Composite=If;Je.prototype.BindingType={Direct:0,EntireArray:1,ArrayElement:2,HasFromToArray:3};Je.prototype.Versioning={None:0,NeedsUpdate:1,MatrixWorldNeedsUpdate:2};Je.prototype.GetterByBindingType=[Je.prototype._getValue_direct,Je.prototype._getValue_array,Je.prototype._getValue_arrayElement,Je.prototype._getValue_toArray];Je.prototype.SetterByBindingTypeAndVersioning=[[Je.prototype._setValue_direct,Je.prototype._setValue_direct_setNeedsUpdate,Je.prototype._setValue_direct_setMatrixWorldNeedsUpdate],[Je.prototype._setValue_array,Je.prototype._setValue_array_setNeedsUpdate,Je.prototype._setValue_array_setMatrixWorldNeedsUpdate],[Je.prototype._setValue_arrayElement,Je.prototype._setValue_arrayElement_setNeedsUpdate,Je.prototype._setValue_arrayElement_setMatrixWorldNeedsUpdate],[Je.prototype._setValue_fromArray,Je.prototype._setValue_fromArray_setNeedsUpdate,Je.prototype._setValue_fromArray_setMatrixWorldNeedsUpdate]];var EP=new Float32Array(1);var Vo=class{constructor(t=1,e=0,n=0){this.radius=t,this.phi=e,this.theta=n}set(t,e,n){return this.radius=t,this.phi=e,this.theta=n,this}copy(t){return this.radius=t.radius,this.phi=t.phi,this.theta=t.theta,this}makeSafe(){return this.phi=xe(this.phi,1e-6,Math.PI-1e-6),this}setFromVector3(t){return this.setFromCartesianCoords(t.x,t.y,t.z)}setFromCartesianCoords(t,e,n){return this.radius=Math.sqrt(t*t+e*e+n*n),this.radius===0?(this.theta=0,this.phi=0):(this.theta=Math.atan2(t,n),this.phi=Math.acos(xe(e/this.radius,-1,1))),this}clone(){return new this.constructor().copy(this)}};var Lf=class{static{this.prototype.isMatrix2=!0}constructor(t,e,n,s){this.elements=[1,0,0,1],t!==void 0&&this.set(t,e,n,s)}identity(){return this.set(1,0,0,1),this}fromArray(t,e=0){for(let n=0;n<4;n++)this.elements[n]=t[n+e];return this}set(t,e,n,s){let r=this.elements;return r[0]=t,r[2]=e,r[1]=n,r[3]=s,this}};var cl=class extends zi{constructor(t,e=null){super(),this.object=t,this.domElement=e,this.enabled=!0,this.state=-1,this.keys={},this.mouseButtons={LEFT:null,MIDDLE:null,RIGHT:null},this.touches={ONE:null,TWO:null}}connect(t){this.domElement!==null&&this.disconnect(),this.domElement=t}disconnect(){}dispose(){}update(){}};function dp(i,t,e,n){let s=AM(n);switch(e){case Jf:return i*t;case fl:return i*t/s.components*s.byteLength;case zh:return i*t/s.components*s.byteLength;case ar:return i*t*2/s.components*s.byteLength;case Gh:return i*t*2/s.components*s.byteLength;case jf:return i*t*3/s.components*s.byteLength;case Xi:return i*t*4/s.components*s.byteLength;case Vh:return i*t*4/s.components*s.byteLength;case pl:case ml:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*8;case gl:case _l:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*16;case Wh:case $h:return Math.max(i,16)*Math.max(t,8)/4;case Hh:case Xh:return Math.max(i,8)*Math.max(t,8)/2;case qh:case Yh:case Kh:case Jh:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*8;case Zh:case yl:case jh:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*16;case Qh:return Math.floor((i+3)/4)*Math.floor((t+3)/4)*16;case tu:return Math.floor((i+4)/5)*Math.floor((t+3)/4)*16;case eu:return Math.floor((i+4)/5)*Math.floor((t+4)/5)*16;case nu:return Math.floor((i+5)/6)*Math.floor((t+4)/5)*16;case iu:return Math.floor((i+5)/6)*Math.floor((t+5)/6)*16;case su:return Math.floor((i+7)/8)*Math.floor((t+4)/5)*16;case ru:return Math.floor((i+7)/8)*Math.floor((t+5)/6)*16;case ou:return Math.floor((i+7)/8)*Math.floor((t+7)/8)*16;case au:return Math.floor((i+9)/10)*Math.floor((t+4)/5)*16;case lu:return Math.floor((i+9)/10)*Math.floor((t+5)/6)*16;case cu:return Math.floor((i+9)/10)*Math.floor((t+7)/8)*16;case hu:return Math.floor((i+9)/10)*Math.floor((t+9)/10)*16;case uu:return Math.floor((i+11)/12)*Math.floor((t+9)/10)*16;case du:return Math.floor((i+11)/12)*Math.floor((t+11)/12)*16;case fu:case pu:case mu:return Math.ceil(i/4)*Math.ceil(t/4)*16;case gu:case _u:return Math.ceil(i/4)*Math.ceil(t/4)*8;case xl:case yu:return Math.ceil(i/4)*Math.ceil(t/4)*16}throw new Error(`Unable to determine texture byte length for ${e} format.`)}function AM(i){switch(i){case yi:case qf:return{byteLength:1,components:1};case qo:case Yf:case Wi:return{byteLength:2,components:1};case Fh:case Bh:return{byteLength:2,components:4};case Vi:case Oh:case Hi:return{byteLength:4,components:1};case Zf:case Kf:return{byteLength:4,components:3}}throw new Error(`THREE.TextureUtils: Unknown texture type ${i}.`)}typeof __THREE_DEVTOOLS__<"u"&&__THREE_DEVTOOLS__.dispatchEvent(new CustomEvent("register",{detail:{revision:"187"}}));typeof window<"u"&&(window.__THREE__?ee("WARNING: Multiple instances of Three.js being imported."):window.__THREE__="187");function K_(){let i=null,t=!1,e=null,n=null;function s(r,o){n=i.requestAnimationFrame(s),e(r,o)}return{start:function(){t!==!0&&e!==null&&i!==null&&(n=i.requestAnimationFrame(s),t=!0)},stop:function(){i!==null&&i.cancelAnimationFrame(n),t=!1},setAnimationLoop:function(r){e=r},setContext:function(r){i=r}}}function UM(i){let t=new WeakMap;function e(a,l){let c=a.array,h=a.usage,u=c.byteLength,d=i.createBuffer();i.bindBuffer(l,d),i.bufferData(l,c,h),a.onUploadCallback();let f;if(c instanceof Float32Array)f=i.FLOAT;else if(typeof Float16Array<"u"&&c instanceof Float16Array)f=i.HALF_FLOAT;else if(c instanceof Uint16Array)a.isFloat16BufferAttribute?f=i.HALF_FLOAT:f=i.UNSIGNED_SHORT;else if(c instanceof Int16Array)f=i.SHORT;else if(c instanceof Uint32Array)f=i.UNSIGNED_INT;else if(c instanceof Int32Array)f=i.INT;else if(c instanceof Int8Array)f=i.BYTE;else if(c instanceof Uint8Array)f=i.UNSIGNED_BYTE;else if(c instanceof Uint8ClampedArray)f=i.UNSIGNED_BYTE;else throw new Error("THREE.WebGLAttributes: Unsupported buffer data format: "+c);return{buffer:d,type:f,bytesPerElement:c.BYTES_PER_ELEMENT,version:a.version,size:u}}function n(a,l,c){let h=l.array,u=l.updateRanges;if(i.bindBuffer(c,a),u.length===0)i.bufferSubData(c,0,h);else{u.sort((f,p)=>f.start-p.start);let d=0;for(let f=1;f<u.length;f++){let p=u[d],y=u[f];y.start<=p.start+p.count+1?p.count=Math.max(p.count,y.start+y.count-p.start):(++d,u[d]=y)}u.length=d+1;for(let f=0,p=u.length;f<p;f++){let y=u[f];i.bufferSubData(c,y.start*h.BYTES_PER_ELEMENT,h,y.start,y.count)}l.clearUpdateRanges()}l.onUploadCallback()}function s(a){return a.isInterleavedBufferAttribute&&(a=a.data),t.get(a)}function r(a){a.isInterleavedBufferAttribute&&(a=a.data);let l=t.get(a);l&&(i.deleteBuffer(l.buffer),t.delete(a))}function o(a,l){if(a.isInterleavedBufferAttribute&&(a=a.data),a.isGLBufferAttribute){let h=t.get(a);(!h||h.version<a.version)&&t.set(a,{buffer:a.buffer,type:a.type,bytesPerElement:a.elementSize,version:a.version});return}let c=t.get(a);if(c===void 0)t.set(a,e(a,l));else if(c.version<a.version){if(c.size!==a.array.byteLength)throw new Error("THREE.WebGLAttributes: The size of the buffer attribute's array buffer does not match the original size. Resizing buffer attributes is not supported.");n(c.buffer,a,l),c.version=a.version}}return{get:s,remove:r,update:o}}var kM=`#ifdef USE_ALPHAHASH
	if ( diffuseColor.a < getAlphaHashThreshold( vPosition ) ) discard;
#endif`,OM=`#ifdef USE_ALPHAHASH
	const float ALPHA_HASH_SCALE = 0.05;
	float hash2D( vec2 value ) {
		return fract( 1.0e4 * sin( 17.0 * value.x + 0.1 * value.y ) * ( 0.1 + abs( sin( 13.0 * value.y + value.x ) ) ) );
	}
	float hash3D( vec3 value ) {
		return hash2D( vec2( hash2D( value.xy ), value.z ) );
	}
	float getAlphaHashThreshold( vec3 position ) {
		float maxDeriv = max(
			length( dFdx( position.xyz ) ),
			length( dFdy( position.xyz ) )
		);
		float pixScale = 1.0 / ( ALPHA_HASH_SCALE * maxDeriv );
		vec2 pixScales = vec2(
			exp2( floor( log2( pixScale ) ) ),
			exp2( ceil( log2( pixScale ) ) )
		);
		vec2 alpha = vec2(
			hash3D( floor( pixScales.x * position.xyz ) ),
			hash3D( floor( pixScales.y * position.xyz ) )
		);
		float lerpFactor = fract( log2( pixScale ) );
		float x = ( 1.0 - lerpFactor ) * alpha.x + lerpFactor * alpha.y;
		float a = min( lerpFactor, 1.0 - lerpFactor );
		vec3 cases = vec3(
			x * x / ( 2.0 * a * ( 1.0 - a ) ),
			( x - 0.5 * a ) / ( 1.0 - a ),
			1.0 - ( ( 1.0 - x ) * ( 1.0 - x ) / ( 2.0 * a * ( 1.0 - a ) ) )
		);
		float threshold = ( x < ( 1.0 - a ) )
			? ( ( x < a ) ? cases.x : cases.y )
			: cases.z;
		return clamp( threshold , 1.0e-6, 1.0 );
	}
#endif`,FM=`#ifdef USE_ALPHAMAP
	diffuseColor.a *= texture2D( alphaMap, vAlphaMapUv ).g;
#endif`,BM=`#ifdef USE_ALPHAMAP
	uniform sampler2D alphaMap;
#endif`,zM=`#ifdef USE_ALPHATEST
	#ifdef ALPHA_TO_COVERAGE
	diffuseColor.a = smoothstep( alphaTest, alphaTest + fwidth( diffuseColor.a ), diffuseColor.a );
	if ( diffuseColor.a == 0.0 ) discard;
	#else
	if ( diffuseColor.a < alphaTest ) discard;
	#endif
#endif`,GM=`#ifdef USE_ALPHATEST
	uniform float alphaTest;
#endif`,VM=`#ifdef USE_AOMAP
	float ambientOcclusion = ( texture2D( aoMap, vAoMapUv ).r - 1.0 ) * aoMapIntensity + 1.0;
	reflectedLight.indirectDiffuse *= ambientOcclusion;
	#if defined( USE_CLEARCOAT ) 
		clearcoatSpecularIndirect *= ambientOcclusion;
	#endif
	#if defined( USE_SHEEN ) 
		sheenSpecularIndirect *= ambientOcclusion;
	#endif
	#if defined( USE_ENVMAP ) && defined( STANDARD )
		float dotNV = saturate( dot( geometryNormal, geometryViewDir ) );
		reflectedLight.indirectSpecular *= computeSpecularOcclusion( dotNV, ambientOcclusion, material.roughness );
	#endif
#endif`,HM=`#ifdef USE_AOMAP
	uniform sampler2D aoMap;
	uniform float aoMapIntensity;
#endif`,WM=`#ifdef USE_BATCHING
	#if ! defined( GL_ANGLE_multi_draw )
	#define gl_DrawID _gl_DrawID
	uniform int _gl_DrawID;
	#endif
	uniform highp sampler2D batchingTexture;
	uniform highp usampler2D batchingIdTexture;
	mat4 getBatchingMatrix( const in float i ) {
		int size = textureSize( batchingTexture, 0 ).x;
		int j = int( i ) * 4;
		int x = j % size;
		int y = j / size;
		vec4 v1 = texelFetch( batchingTexture, ivec2( x, y ), 0 );
		vec4 v2 = texelFetch( batchingTexture, ivec2( x + 1, y ), 0 );
		vec4 v3 = texelFetch( batchingTexture, ivec2( x + 2, y ), 0 );
		vec4 v4 = texelFetch( batchingTexture, ivec2( x + 3, y ), 0 );
		return mat4( v1, v2, v3, v4 );
	}
	float getIndirectIndex( const in int i ) {
		int size = textureSize( batchingIdTexture, 0 ).x;
		int x = i % size;
		int y = i / size;
		return float( texelFetch( batchingIdTexture, ivec2( x, y ), 0 ).r );
	}
#endif
#ifdef USE_BATCHING_COLOR
	uniform sampler2D batchingColorTexture;
	vec4 getBatchingColor( const in float i ) {
		int size = textureSize( batchingColorTexture, 0 ).x;
		int j = int( i );
		int x = j % size;
		int y = j / size;
		return texelFetch( batchingColorTexture, ivec2( x, y ), 0 );
	}
#endif`,XM=`#ifdef USE_BATCHING
	mat4 batchingMatrix = getBatchingMatrix( getIndirectIndex( gl_DrawID ) );
#endif`,$M=`vec3 transformed = vec3( position );
#ifdef USE_ALPHAHASH
	vPosition = vec3( position );
#endif`,qM=`vec3 objectNormal = vec3( normal );
#ifdef USE_TANGENT
	vec3 objectTangent = vec3( tangent.xyz );
#endif`,YM=`float G_BlinnPhong_Implicit( ) {
	return 0.25;
}
float D_BlinnPhong( const in float shininess, const in float dotNH ) {
	return RECIPROCAL_PI * ( shininess * 0.5 + 1.0 ) * pow( dotNH, shininess );
}
vec3 BRDF_BlinnPhong( const in vec3 lightDir, const in vec3 viewDir, const in vec3 normal, const in vec3 specularColor, const in float shininess ) {
	vec3 halfDir = normalize( lightDir + viewDir );
	float dotNH = saturate( dot( normal, halfDir ) );
	float dotVH = saturate( dot( viewDir, halfDir ) );
	vec3 F = F_Schlick( specularColor, 1.0, dotVH );
	float G = G_BlinnPhong_Implicit( );
	float D = D_BlinnPhong( shininess, dotNH );
	return F * ( G * D );
} // validated`,ZM=`#ifdef USE_IRIDESCENCE
	const mat3 XYZ_TO_REC709 = mat3(
		 3.2404542, -0.9692660,  0.0556434,
		-1.5371385,  1.8760108, -0.2040259,
		-0.4985314,  0.0415560,  1.0572252
	);
	vec3 Fresnel0ToIor( vec3 fresnel0 ) {
		vec3 sqrtF0 = sqrt( fresnel0 );
		return ( vec3( 1.0 ) + sqrtF0 ) / ( vec3( 1.0 ) - sqrtF0 );
	}
	vec3 IorToFresnel0( vec3 transmittedIor, float incidentIor ) {
		return pow2( ( transmittedIor - vec3( incidentIor ) ) / ( transmittedIor + vec3( incidentIor ) ) );
	}
	float IorToFresnel0( float transmittedIor, float incidentIor ) {
		return pow2( ( transmittedIor - incidentIor ) / ( transmittedIor + incidentIor ));
	}
	vec3 evalSensitivity( float OPD, vec3 shift ) {
		float phase = 2.0 * PI * OPD * 1.0e-9;
		vec3 val = vec3( 5.4856e-13, 4.4201e-13, 5.2481e-13 );
		vec3 pos = vec3( 1.6810e+06, 1.7953e+06, 2.2084e+06 );
		vec3 var = vec3( 4.3278e+09, 9.3046e+09, 6.6121e+09 );
		vec3 xyz = val * sqrt( 2.0 * PI * var ) * cos( pos * phase + shift ) * exp( - pow2( phase ) * var );
		xyz.x += 9.7470e-14 * sqrt( 2.0 * PI * 4.5282e+09 ) * cos( 2.2399e+06 * phase + shift[ 0 ] ) * exp( - 4.5282e+09 * pow2( phase ) );
		xyz /= 1.0685e-7;
		vec3 rgb = XYZ_TO_REC709 * xyz;
		return rgb;
	}
	vec3 evalIridescence( float outsideIOR, float eta2, float cosTheta1, float thinFilmThickness, vec3 baseF0 ) {
		vec3 I;
		float iridescenceIOR = mix( outsideIOR, eta2, smoothstep( 0.0, 0.03, thinFilmThickness ) );
		float sinTheta2Sq = pow2( outsideIOR / iridescenceIOR ) * ( 1.0 - pow2( cosTheta1 ) );
		float cosTheta2Sq = 1.0 - sinTheta2Sq;
		if ( cosTheta2Sq < 0.0 ) {
			return vec3( 1.0 );
		}
		float cosTheta2 = sqrt( cosTheta2Sq );
		float R0 = IorToFresnel0( iridescenceIOR, outsideIOR );
		float R12 = F_Schlick( R0, 1.0, cosTheta1 );
		float T121 = 1.0 - R12;
		float phi12 = 0.0;
		if ( iridescenceIOR < outsideIOR ) phi12 = PI;
		float phi21 = PI - phi12;
		vec3 baseIOR = Fresnel0ToIor( clamp( baseF0, 0.0, 0.9999 ) );		vec3 R1 = IorToFresnel0( baseIOR, iridescenceIOR );
		vec3 R23 = F_Schlick( R1, 1.0, cosTheta2 );
		vec3 phi23 = vec3( 0.0 );
		if ( baseIOR[ 0 ] < iridescenceIOR ) phi23[ 0 ] = PI;
		if ( baseIOR[ 1 ] < iridescenceIOR ) phi23[ 1 ] = PI;
		if ( baseIOR[ 2 ] < iridescenceIOR ) phi23[ 2 ] = PI;
		float OPD = 2.0 * iridescenceIOR * thinFilmThickness * cosTheta2;
		vec3 phi = vec3( phi21 ) + phi23;
		vec3 R123 = clamp( R12 * R23, 1e-5, 0.9999 );
		vec3 r123 = sqrt( R123 );
		vec3 Rs = pow2( T121 ) * R23 / ( vec3( 1.0 ) - R123 );
		vec3 C0 = R12 + Rs;
		I = C0;
		vec3 Cm = Rs - T121;
		for ( int m = 1; m <= 2; ++ m ) {
			Cm *= r123;
			vec3 Sm = 2.0 * evalSensitivity( float( m ) * OPD, float( m ) * phi );
			I += Cm * Sm;
		}
		return max( I, vec3( 0.0 ) );
	}
#endif`,KM=`#ifdef USE_BUMPMAP
	uniform sampler2D bumpMap;
	uniform float bumpScale;
	vec2 dHdxy_fwd() {
		vec2 dSTdx = dFdx( vBumpMapUv );
		vec2 dSTdy = dFdy( vBumpMapUv );
		float Hll = bumpScale * texture2D( bumpMap, vBumpMapUv ).x;
		float dBx = bumpScale * texture2D( bumpMap, vBumpMapUv + dSTdx ).x - Hll;
		float dBy = bumpScale * texture2D( bumpMap, vBumpMapUv + dSTdy ).x - Hll;
		return vec2( dBx, dBy );
	}
	vec3 perturbNormalArb( vec3 surf_pos, vec3 surf_norm, vec2 dHdxy, float faceDirection ) {
		vec3 vSigmaX = normalize( dFdx( surf_pos.xyz ) );
		vec3 vSigmaY = normalize( dFdy( surf_pos.xyz ) );
		vec3 vN = surf_norm;
		vec3 R1 = cross( vSigmaY, vN );
		vec3 R2 = cross( vN, vSigmaX );
		float fDet = dot( vSigmaX, R1 ) * faceDirection;
		vec3 vGrad = sign( fDet ) * ( dHdxy.x * R1 + dHdxy.y * R2 );
		return normalize( abs( fDet ) * surf_norm - vGrad );
	}
#endif`,JM=`#if NUM_CLIPPING_PLANES > 0
	vec4 plane;
	#ifdef ALPHA_TO_COVERAGE
		float distanceToPlane, distanceGradient;
		float clipOpacity = 1.0;
		#pragma unroll_loop_start
		for ( int i = 0; i < UNION_CLIPPING_PLANES; i ++ ) {
			plane = clippingPlanes[ i ];
			distanceToPlane = - dot( vClipPosition, plane.xyz ) + plane.w;
			distanceGradient = fwidth( distanceToPlane ) / 2.0;
			clipOpacity *= smoothstep( - distanceGradient, distanceGradient, distanceToPlane );
			if ( clipOpacity == 0.0 ) discard;
		}
		#pragma unroll_loop_end
		#if UNION_CLIPPING_PLANES < NUM_CLIPPING_PLANES
			float unionClipOpacity = 1.0;
			#pragma unroll_loop_start
			for ( int i = UNION_CLIPPING_PLANES; i < NUM_CLIPPING_PLANES; i ++ ) {
				plane = clippingPlanes[ i ];
				distanceToPlane = - dot( vClipPosition, plane.xyz ) + plane.w;
				distanceGradient = fwidth( distanceToPlane ) / 2.0;
				unionClipOpacity *= 1.0 - smoothstep( - distanceGradient, distanceGradient, distanceToPlane );
			}
			#pragma unroll_loop_end
			clipOpacity *= 1.0 - unionClipOpacity;
		#endif
		diffuseColor.a *= clipOpacity;
		if ( diffuseColor.a == 0.0 ) discard;
	#else
		#pragma unroll_loop_start
		for ( int i = 0; i < UNION_CLIPPING_PLANES; i ++ ) {
			plane = clippingPlanes[ i ];
			if ( dot( vClipPosition, plane.xyz ) > plane.w ) discard;
		}
		#pragma unroll_loop_end
		#if UNION_CLIPPING_PLANES < NUM_CLIPPING_PLANES
			bool clipped = true;
			#pragma unroll_loop_start
			for ( int i = UNION_CLIPPING_PLANES; i < NUM_CLIPPING_PLANES; i ++ ) {
				plane = clippingPlanes[ i ];
				clipped = ( dot( vClipPosition, plane.xyz ) > plane.w ) && clipped;
			}
			#pragma unroll_loop_end
			if ( clipped ) discard;
		#endif
	#endif
#endif`,jM=`#if NUM_CLIPPING_PLANES > 0
	varying vec3 vClipPosition;
	uniform vec4 clippingPlanes[ NUM_CLIPPING_PLANES ];
#endif`,QM=`#if NUM_CLIPPING_PLANES > 0
	varying vec3 vClipPosition;
#endif`,tw=`#if NUM_CLIPPING_PLANES > 0
	vClipPosition = - mvPosition.xyz;
#endif`,ew=`#if defined( USE_COLOR ) || defined( USE_COLOR_ALPHA )
	diffuseColor *= vColor;
#endif`,nw=`#if defined( USE_COLOR ) || defined( USE_COLOR_ALPHA )
	varying vec4 vColor;
#endif`,iw=`#if defined( USE_COLOR ) || defined( USE_COLOR_ALPHA ) || defined( USE_INSTANCING_COLOR ) || defined( USE_BATCHING_COLOR )
	varying vec4 vColor;
#endif`,sw=`#if defined( USE_COLOR ) || defined( USE_COLOR_ALPHA ) || defined( USE_INSTANCING_COLOR ) || defined( USE_BATCHING_COLOR )
	vColor = vec4( 1.0 );
#endif
#ifdef USE_COLOR_ALPHA
	vColor *= color;
#elif defined( USE_COLOR )
	vColor.rgb *= color;
#endif
#ifdef USE_INSTANCING_COLOR
	vColor.rgb *= instanceColor.rgb;
#endif
#ifdef USE_BATCHING_COLOR
	vColor *= getBatchingColor( getIndirectIndex( gl_DrawID ) );
#endif`,rw=`#define PI 3.141592653589793
#define PI2 6.283185307179586
#define PI_HALF 1.5707963267948966
#define RECIPROCAL_PI 0.3183098861837907
#define RECIPROCAL_PI2 0.15915494309189535
#define EPSILON 1e-6
#ifndef saturate
#define saturate( a ) clamp( a, 0.0, 1.0 )
#endif
#define whiteComplement( a ) ( 1.0 - saturate( a ) )
float pow2( const in float x ) { return x*x; }
vec3 pow2( const in vec3 x ) { return x*x; }
float pow3( const in float x ) { return x*x*x; }
float pow4( const in float x ) { float x2 = x*x; return x2*x2; }
float max3( const in vec3 v ) { return max( max( v.x, v.y ), v.z ); }
float average( const in vec3 v ) { return dot( v, vec3( 0.3333333 ) ); }
highp float rand( const in vec2 uv ) {
	const highp float a = 12.9898, b = 78.233, c = 43758.5453;
	highp float dt = dot( uv.xy, vec2( a,b ) ), sn = mod( dt, PI );
	return fract( sin( sn ) * c );
}
#ifdef HIGH_PRECISION
	float precisionSafeLength( vec3 v ) { return length( v ); }
#else
	float precisionSafeLength( vec3 v ) {
		float maxComponent = max3( abs( v ) );
		return length( v / maxComponent ) * maxComponent;
	}
#endif
struct IncidentLight {
	vec3 color;
	vec3 direction;
	bool visible;
};
struct ReflectedLight {
	vec3 directDiffuse;
	vec3 directSpecular;
	vec3 indirectDiffuse;
	vec3 indirectSpecular;
};
#ifdef USE_ALPHAHASH
	varying vec3 vPosition;
#endif
vec3 transformDirection( in vec3 dir, in mat4 matrix ) {
	return normalize( ( matrix * vec4( dir, 0.0 ) ).xyz );
}
#define inverseTransformDirection transformDirectionByInverseViewMatrix
vec3 transformNormalByInverseViewMatrix( in vec3 normal, in mat4 viewMatrix ) {
	return normalize( ( vec4( normal, 0.0 ) * viewMatrix ).xyz );
}
vec3 transformDirectionByInverseViewMatrix( in vec3 dir, in mat4 viewMatrix ) {
	return normalize( ( vec4( dir, 0.0 ) * viewMatrix ).xyz );
}
bool isPerspectiveMatrix( mat4 m ) {
	return m[ 2 ][ 3 ] == - 1.0;
}
vec2 equirectUv( in vec3 dir ) {
	float u = atan( dir.z, dir.x ) * RECIPROCAL_PI2 + 0.5;
	float v = asin( clamp( dir.y, - 1.0, 1.0 ) ) * RECIPROCAL_PI + 0.5;
	return vec2( u, v );
}
vec3 BRDF_Lambert( const in vec3 diffuseColor ) {
	return RECIPROCAL_PI * diffuseColor;
}
vec3 F_Schlick( const in vec3 f0, const in float f90, const in float dotVH ) {
	float fresnel = exp2( ( - 5.55473 * dotVH - 6.98316 ) * dotVH );
	return f0 * ( 1.0 - fresnel ) + ( f90 * fresnel );
}
float F_Schlick( const in float f0, const in float f90, const in float dotVH ) {
	float fresnel = exp2( ( - 5.55473 * dotVH - 6.98316 ) * dotVH );
	return f0 * ( 1.0 - fresnel ) + ( f90 * fresnel );
} // validated`,ow=`vec3 transformedNormal = objectNormal;
#ifdef USE_TANGENT
	vec3 transformedTangent = objectTangent;
#endif
#ifdef USE_BATCHING
	mat3 bm = mat3( batchingMatrix );
	transformedNormal /= vec3( dot( bm[ 0 ], bm[ 0 ] ), dot( bm[ 1 ], bm[ 1 ] ), dot( bm[ 2 ], bm[ 2 ] ) );
	transformedNormal = bm * transformedNormal;
	#ifdef USE_TANGENT
		transformedTangent = bm * transformedTangent;
	#endif
#endif
#ifdef USE_INSTANCING
	mat3 im = mat3( instanceMatrix );
	transformedNormal /= vec3( dot( im[ 0 ], im[ 0 ] ), dot( im[ 1 ], im[ 1 ] ), dot( im[ 2 ], im[ 2 ] ) );
	transformedNormal = im * transformedNormal;
	#ifdef USE_TANGENT
		transformedTangent = im * transformedTangent;
	#endif
#endif
transformedNormal = normalMatrix * transformedNormal;
#ifdef FLIP_SIDED
	transformedNormal = - transformedNormal;
#endif
#ifdef USE_TANGENT
	transformedTangent = ( modelViewMatrix * vec4( transformedTangent, 0.0 ) ).xyz;
#endif`,aw=`#ifdef USE_DISPLACEMENTMAP
	uniform sampler2D displacementMap;
	uniform float displacementScale;
	uniform float displacementBias;
#endif`,lw=`#ifdef USE_DISPLACEMENTMAP
	transformed += normalize( objectNormal ) * ( texture2D( displacementMap, vDisplacementMapUv ).x * displacementScale + displacementBias );
#endif`,cw=`#ifdef USE_EMISSIVEMAP
	vec4 emissiveColor = texture2D( emissiveMap, vEmissiveMapUv );
	#ifdef DECODE_VIDEO_TEXTURE_EMISSIVE
		emissiveColor = sRGBTransferEOTF( emissiveColor );
	#endif
	totalEmissiveRadiance *= emissiveColor.rgb;
#endif`,hw=`#ifdef USE_EMISSIVEMAP
	uniform sampler2D emissiveMap;
#endif`,uw="gl_FragColor = linearToOutputTexel( gl_FragColor );",dw=`vec4 LinearTransferOETF( in vec4 value ) {
	return value;
}
vec4 sRGBTransferEOTF( in vec4 value ) {
	return vec4( mix( pow( value.rgb * 0.9478672986 + vec3( 0.0521327014 ), vec3( 2.4 ) ), value.rgb * 0.0773993808, vec3( lessThanEqual( value.rgb, vec3( 0.04045 ) ) ) ), value.a );
}
vec4 sRGBTransferOETF( in vec4 value ) {
	return vec4( mix( pow( value.rgb, vec3( 0.41666 ) ) * 1.055 - vec3( 0.055 ), value.rgb * 12.92, vec3( lessThanEqual( value.rgb, vec3( 0.0031308 ) ) ) ), value.a );
}`,fw=`#ifdef USE_ENVMAP
	#ifdef ENV_WORLDPOS
		vec3 cameraToFrag;
		if ( isOrthographic ) {
			cameraToFrag = normalize( vec3( - viewMatrix[ 0 ][ 2 ], - viewMatrix[ 1 ][ 2 ], - viewMatrix[ 2 ][ 2 ] ) );
		} else {
			cameraToFrag = normalize( vWorldPosition - cameraPosition );
		}
		vec3 worldNormal = transformNormalByInverseViewMatrix( normal, viewMatrix );
		#ifdef ENVMAP_MODE_REFLECTION
			vec3 reflectVec = reflect( cameraToFrag, worldNormal );
		#else
			vec3 reflectVec = refract( cameraToFrag, worldNormal, refractionRatio );
		#endif
	#else
		vec3 reflectVec = vReflect;
	#endif
	#ifdef ENVMAP_TYPE_CUBE
		vec4 envColor = textureCube( envMap, envMapRotation * reflectVec );
		#ifdef ENVMAP_BLENDING_MULTIPLY
			outgoingLight = mix( outgoingLight, outgoingLight * envColor.xyz, specularStrength * reflectivity );
		#elif defined( ENVMAP_BLENDING_MIX )
			outgoingLight = mix( outgoingLight, envColor.xyz, specularStrength * reflectivity );
		#elif defined( ENVMAP_BLENDING_ADD )
			outgoingLight += envColor.xyz * specularStrength * reflectivity;
		#endif
	#endif
#endif`,pw=`#ifdef USE_ENVMAP
	uniform float envMapIntensity;
	uniform mat3 envMapRotation;
	uniform samplerCube envMap;
	#ifdef ENVMAP_TYPE_PMREM
		float roughnessToMip( const in float roughness ) {
			float r = clamp( roughness, 0.0, 1.0 );
			return ENVMAP_MAX_LOD * r * ( 2.0 - r );
		}
	#endif
#endif`,mw=`#ifdef USE_ENVMAP
	uniform float reflectivity;
	#if defined( USE_BUMPMAP ) || defined( USE_NORMALMAP ) || defined( PHONG ) || defined( LAMBERT )
		#define ENV_WORLDPOS
	#endif
	#ifdef ENV_WORLDPOS
		varying vec3 vWorldPosition;
		uniform float refractionRatio;
	#else
		varying vec3 vReflect;
	#endif
#endif`,gw=`#ifdef USE_ENVMAP
	#if defined( USE_BUMPMAP ) || defined( USE_NORMALMAP ) || defined( PHONG ) || defined( LAMBERT )
		#define ENV_WORLDPOS
	#endif
	#ifdef ENV_WORLDPOS
		
		varying vec3 vWorldPosition;
	#else
		varying vec3 vReflect;
		uniform float refractionRatio;
	#endif
#endif`,_w=`#ifdef USE_ENVMAP
	#ifdef ENV_WORLDPOS
		vWorldPosition = worldPosition.xyz;
	#else
		vec3 cameraToVertex;
		if ( isOrthographic ) {
			cameraToVertex = normalize( vec3( - viewMatrix[ 0 ][ 2 ], - viewMatrix[ 1 ][ 2 ], - viewMatrix[ 2 ][ 2 ] ) );
		} else {
			cameraToVertex = normalize( worldPosition.xyz - cameraPosition );
		}
		vec3 worldNormal = transformNormalByInverseViewMatrix( transformedNormal, viewMatrix );
		#ifdef ENVMAP_MODE_REFLECTION
			vReflect = reflect( cameraToVertex, worldNormal );
		#else
			vReflect = refract( cameraToVertex, worldNormal, refractionRatio );
		#endif
	#endif
#endif`,yw=`#ifdef USE_FOG
	vFogDepth = - mvPosition.z;
#endif`,xw=`#ifdef USE_FOG
	varying float vFogDepth;
#endif`,vw=`#ifdef USE_FOG
	#ifdef FOG_EXP2
		float fogFactor = 1.0 - exp( - fogDensity * fogDensity * vFogDepth * vFogDepth );
	#else
		float fogFactor = smoothstep( fogNear, fogFar, vFogDepth );
	#endif
	gl_FragColor.rgb = mix( gl_FragColor.rgb, fogColor, fogFactor );
#endif`,bw=`#ifdef USE_FOG
	uniform vec3 fogColor;
	varying float vFogDepth;
	#ifdef FOG_EXP2
		uniform float fogDensity;
	#else
		uniform float fogNear;
		uniform float fogFar;
	#endif
#endif`,Sw=`#ifdef USE_GRADIENTMAP
	uniform sampler2D gradientMap;
#endif
vec3 getGradientIrradiance( vec3 normal, vec3 lightDirection ) {
	float dotNL = dot( normal, lightDirection );
	vec2 coord = vec2( dotNL * 0.5 + 0.5, 0.0 );
	#ifdef USE_GRADIENTMAP
		return vec3( texture2D( gradientMap, coord ).r );
	#else
		vec2 fw = fwidth( coord ) * 0.5;
		return mix( vec3( 0.7 ), vec3( 1.0 ), smoothstep( 0.7 - fw.x, 0.7 + fw.x, coord.x ) );
	#endif
}`,Mw=`#ifdef USE_LIGHTMAP
	uniform sampler2D lightMap;
	uniform float lightMapIntensity;
#endif`,ww=`LambertMaterial material;
material.diffuseColor = diffuseColor.rgb;
material.specularStrength = specularStrength;`,Tw=`varying vec3 vViewPosition;
struct LambertMaterial {
	vec3 diffuseColor;
	float specularStrength;
};
void RE_Direct_Lambert( const in IncidentLight directLight, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in LambertMaterial material, inout ReflectedLight reflectedLight ) {
	float dotNL = saturate( dot( geometryNormal, directLight.direction ) );
	vec3 irradiance = dotNL * directLight.color;
	reflectedLight.directDiffuse += irradiance * BRDF_Lambert( material.diffuseColor );
}
void RE_IndirectDiffuse_Lambert( const in vec3 irradiance, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in LambertMaterial material, inout ReflectedLight reflectedLight ) {
	reflectedLight.indirectDiffuse += irradiance * BRDF_Lambert( material.diffuseColor );
}
#define RE_Direct				RE_Direct_Lambert
#define RE_IndirectDiffuse		RE_IndirectDiffuse_Lambert`,Ew=`uniform bool receiveShadow;
uniform vec3 ambientLightColor;
#if defined( USE_LIGHT_PROBES )
	uniform vec3 lightProbe[ 9 ];
#endif
vec3 shGetIrradianceAt( in vec3 normal, in vec3 shCoefficients[ 9 ] ) {
	float x = normal.x, y = normal.y, z = normal.z;
	vec3 result = shCoefficients[ 0 ] * 0.886227;
	result += shCoefficients[ 1 ] * 2.0 * 0.511664 * y;
	result += shCoefficients[ 2 ] * 2.0 * 0.511664 * z;
	result += shCoefficients[ 3 ] * 2.0 * 0.511664 * x;
	result += shCoefficients[ 4 ] * 2.0 * 0.429043 * x * y;
	result += shCoefficients[ 5 ] * 2.0 * 0.429043 * y * z;
	result += shCoefficients[ 6 ] * ( 0.743125 * z * z - 0.247708 );
	result += shCoefficients[ 7 ] * 2.0 * 0.429043 * x * z;
	result += shCoefficients[ 8 ] * 0.429043 * ( x * x - y * y );
	return result;
}
vec3 getLightProbeIrradiance( const in vec3 lightProbe[ 9 ], const in vec3 normal ) {
	vec3 worldNormal = transformNormalByInverseViewMatrix( normal, viewMatrix );
	vec3 irradiance = shGetIrradianceAt( worldNormal, lightProbe );
	return irradiance;
}
vec3 getAmbientLightIrradiance( const in vec3 ambientLightColor ) {
	vec3 irradiance = ambientLightColor;
	return irradiance;
}
float getDistanceAttenuation( const in float lightDistance, const in float cutoffDistance, const in float decayExponent ) {
	float distanceFalloff = 1.0 / max( pow( lightDistance, decayExponent ), 0.01 );
	if ( cutoffDistance > 0.0 ) {
		distanceFalloff *= pow2( saturate( 1.0 - pow4( lightDistance / cutoffDistance ) ) );
	}
	return distanceFalloff;
}
float getSpotAttenuation( const in float coneCosine, const in float penumbraCosine, const in float angleCosine ) {
	return smoothstep( coneCosine, penumbraCosine, angleCosine );
}
#if NUM_SUN_LIGHTS > 0
	struct SunLight {
		vec3 direction;
		vec3 color;
	};
	uniform SunLight sunLights[ NUM_SUN_LIGHTS ];
	void getSunLightInfo( const in SunLight sunLight, out IncidentLight light ) {
		light.color = sunLight.color;
		light.direction = sunLight.direction;
		light.visible = true;
	}
#endif
#if NUM_DIR_LIGHTS > 0
	struct DirectionalLight {
		vec3 direction;
		vec3 color;
	};
	uniform DirectionalLight directionalLights[ NUM_DIR_LIGHTS ];
	void getDirectionalLightInfo( const in DirectionalLight directionalLight, out IncidentLight light ) {
		light.color = directionalLight.color;
		light.direction = directionalLight.direction;
		light.visible = true;
	}
#endif
#if NUM_POINT_LIGHTS > 0
	struct PointLight {
		vec3 position;
		vec3 color;
		float distance;
		float decay;
	};
	uniform PointLight pointLights[ NUM_POINT_LIGHTS ];
	void getPointLightInfo( const in PointLight pointLight, const in vec3 geometryPosition, out IncidentLight light ) {
		vec3 lVector = pointLight.position - geometryPosition;
		light.direction = normalize( lVector );
		float lightDistance = length( lVector );
		light.color = pointLight.color;
		light.color *= getDistanceAttenuation( lightDistance, pointLight.distance, pointLight.decay );
		light.visible = ( light.color != vec3( 0.0 ) );
	}
#endif
#if NUM_SPOT_LIGHTS > 0
	struct SpotLight {
		vec3 position;
		vec3 direction;
		vec3 color;
		float distance;
		float decay;
		float coneCos;
		float penumbraCos;
	};
	uniform SpotLight spotLights[ NUM_SPOT_LIGHTS ];
	void getSpotLightInfo( const in SpotLight spotLight, const in vec3 geometryPosition, out IncidentLight light ) {
		vec3 lVector = spotLight.position - geometryPosition;
		light.direction = normalize( lVector );
		float angleCos = dot( light.direction, spotLight.direction );
		float spotAttenuation = getSpotAttenuation( spotLight.coneCos, spotLight.penumbraCos, angleCos );
		if ( spotAttenuation > 0.0 ) {
			float lightDistance = length( lVector );
			light.color = spotLight.color * spotAttenuation;
			light.color *= getDistanceAttenuation( lightDistance, spotLight.distance, spotLight.decay );
			light.visible = ( light.color != vec3( 0.0 ) );
		} else {
			light.color = vec3( 0.0 );
			light.visible = false;
		}
	}
#endif
#if NUM_RECT_AREA_LIGHTS > 0
	struct RectAreaLight {
		vec3 color;
		vec3 position;
		vec3 halfWidth;
		vec3 halfHeight;
	};
	uniform sampler2D ltc_1;	uniform sampler2D ltc_2;
	uniform RectAreaLight rectAreaLights[ NUM_RECT_AREA_LIGHTS ];
#endif
#if NUM_HEMI_LIGHTS > 0
	struct HemisphereLight {
		vec3 direction;
		vec3 skyColor;
		vec3 groundColor;
	};
	uniform HemisphereLight hemisphereLights[ NUM_HEMI_LIGHTS ];
	vec3 getHemisphereLightIrradiance( const in HemisphereLight hemiLight, const in vec3 normal ) {
		float dotNL = dot( normal, hemiLight.direction );
		float hemiDiffuseWeight = 0.5 * dotNL + 0.5;
		vec3 irradiance = mix( hemiLight.groundColor, hemiLight.skyColor, hemiDiffuseWeight );
		return irradiance;
	}
#endif
#include <lightprobes_pars_fragment>`,Aw=`#ifdef USE_ENVMAP
	vec3 getIBLIrradiance( const in vec3 normal ) {
		#ifdef ENVMAP_TYPE_PMREM
			vec3 worldNormal = transformNormalByInverseViewMatrix( normal, viewMatrix );
			vec4 envMapColor = textureLod( envMap, envMapRotation * worldNormal, ENVMAP_MAX_LOD );
			return PI * envMapColor.rgb * envMapIntensity;
		#else
			return vec3( 0.0 );
		#endif
	}
	vec3 getIBLRadiance( const in vec3 viewDir, const in vec3 normal, const in float roughness ) {
		#ifdef ENVMAP_TYPE_PMREM
			vec3 reflectVec = reflect( - viewDir, normal );
			reflectVec = normalize( mix( reflectVec, normal, pow4( roughness ) ) );
			reflectVec = transformDirectionByInverseViewMatrix( reflectVec, viewMatrix );
			vec4 envMapColor = textureLod( envMap, envMapRotation * reflectVec, roughnessToMip( roughness ) );
			return envMapColor.rgb * envMapIntensity;
		#else
			return vec3( 0.0 );
		#endif
	}
	#ifdef USE_RETROREFLECTION
		vec3 getIBLRetroRadiance( const in vec3 viewDir, const in vec3 normal, const in float roughness ) {
			#ifdef ENVMAP_TYPE_PMREM
				vec3 retroVec = normalize( mix( viewDir, normal, pow4( roughness ) ) );
				retroVec = transformDirectionByInverseViewMatrix( retroVec, viewMatrix );
				vec4 envMapColor = textureLod( envMap, envMapRotation * retroVec, roughnessToMip( roughness ) );
				return envMapColor.rgb * envMapIntensity;
			#else
				return vec3( 0.0 );
			#endif
		}
	#endif
	#ifdef USE_ANISOTROPY
		vec3 getIBLAnisotropyRadiance( const in vec3 viewDir, const in vec3 normal, const in float roughness, const in vec3 bitangent, const in float anisotropy ) {
			#ifdef ENVMAP_TYPE_PMREM
				vec3 bentNormal = cross( bitangent, viewDir );
				bentNormal = normalize( cross( bentNormal, bitangent ) );
				bentNormal = normalize( mix( bentNormal, normal, pow2( pow2( 1.0 - anisotropy * ( 1.0 - roughness ) ) ) ) );
				return getIBLRadiance( viewDir, bentNormal, roughness );
			#else
				return vec3( 0.0 );
			#endif
		}
		#ifdef USE_RETROREFLECTION
			vec3 getIBLAnisotropyRetroRadiance( const in vec3 viewDir, const in vec3 normal, const in float roughness, const in vec3 bitangent, const in float anisotropy ) {
				#ifdef ENVMAP_TYPE_PMREM
					vec3 bentNormal = cross( bitangent, viewDir );
					bentNormal = normalize( cross( bentNormal, bitangent ) );
					bentNormal = normalize( mix( bentNormal, normal, pow2( pow2( 1.0 - anisotropy * ( 1.0 - roughness ) ) ) ) );
					return getIBLRetroRadiance( viewDir, bentNormal, roughness );
				#else
					return vec3( 0.0 );
				#endif
			}
		#endif
	#endif
#endif`,Cw=`ToonMaterial material;
material.diffuseColor = diffuseColor.rgb;`,Rw=`varying vec3 vViewPosition;
struct ToonMaterial {
	vec3 diffuseColor;
};
void RE_Direct_Toon( const in IncidentLight directLight, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in ToonMaterial material, inout ReflectedLight reflectedLight ) {
	vec3 irradiance = getGradientIrradiance( geometryNormal, directLight.direction ) * directLight.color;
	reflectedLight.directDiffuse += irradiance * BRDF_Lambert( material.diffuseColor );
}
void RE_IndirectDiffuse_Toon( const in vec3 irradiance, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in ToonMaterial material, inout ReflectedLight reflectedLight ) {
	reflectedLight.indirectDiffuse += irradiance * BRDF_Lambert( material.diffuseColor );
}
#define RE_Direct				RE_Direct_Toon
#define RE_IndirectDiffuse		RE_IndirectDiffuse_Toon`,Pw=`BlinnPhongMaterial material;
material.diffuseColor = diffuseColor.rgb;
material.specularColor = specular;
material.specularShininess = shininess;
material.specularStrength = specularStrength;`,Iw=`varying vec3 vViewPosition;
struct BlinnPhongMaterial {
	vec3 diffuseColor;
	vec3 specularColor;
	float specularShininess;
	float specularStrength;
};
void RE_Direct_BlinnPhong( const in IncidentLight directLight, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in BlinnPhongMaterial material, inout ReflectedLight reflectedLight ) {
	float dotNL = saturate( dot( geometryNormal, directLight.direction ) );
	vec3 irradiance = dotNL * directLight.color;
	reflectedLight.directDiffuse += irradiance * BRDF_Lambert( material.diffuseColor );
	reflectedLight.directSpecular += irradiance * BRDF_BlinnPhong( directLight.direction, geometryViewDir, geometryNormal, material.specularColor, material.specularShininess ) * material.specularStrength;
}
void RE_IndirectDiffuse_BlinnPhong( const in vec3 irradiance, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in BlinnPhongMaterial material, inout ReflectedLight reflectedLight ) {
	reflectedLight.indirectDiffuse += irradiance * BRDF_Lambert( material.diffuseColor );
}
#define RE_Direct				RE_Direct_BlinnPhong
#define RE_IndirectDiffuse		RE_IndirectDiffuse_BlinnPhong`,Lw=`PhysicalMaterial material;
material.diffuseColor = diffuseColor.rgb;
material.diffuseContribution = diffuseColor.rgb * ( 1.0 - metalnessFactor );
material.metalness = metalnessFactor;
vec3 dxy = max( abs( dFdx( nonPerturbedNormal ) ), abs( dFdy( nonPerturbedNormal ) ) );
float geometryRoughness = max( max( dxy.x, dxy.y ), dxy.z );
material.roughness = max( roughnessFactor, 0.045 );
material.roughness += geometryRoughness;
material.roughness = min( material.roughness, 1.0 );
#ifdef USE_DIFFUSE_ROUGHNESS
	float diffuseRoughnessFactor = diffuseRoughness;
	#ifdef USE_DIFFUSE_ROUGHNESSMAP
		diffuseRoughnessFactor *= texture2D( diffuseRoughnessMap, vDiffuseRoughnessMapUv ).r;
	#endif
	material.diffuseRoughness = saturate( diffuseRoughnessFactor );
#endif
#ifdef IOR
	material.ior = ior;
	#ifdef USE_SPECULAR
		float specularIntensityFactor = specularIntensity;
		vec3 specularColorFactor = specularColor;
		#ifdef USE_SPECULAR_COLORMAP
			specularColorFactor *= texture2D( specularColorMap, vSpecularColorMapUv ).rgb;
		#endif
		#ifdef USE_SPECULAR_INTENSITYMAP
			specularIntensityFactor *= texture2D( specularIntensityMap, vSpecularIntensityMapUv ).a;
		#endif
		material.specularF90 = mix( specularIntensityFactor, 1.0, metalnessFactor );
	#else
		float specularIntensityFactor = 1.0;
		vec3 specularColorFactor = vec3( 1.0 );
		material.specularF90 = 1.0;
	#endif
	material.specularColor = min( pow2( ( material.ior - 1.0 ) / ( material.ior + 1.0 ) ) * specularColorFactor, vec3( 1.0 ) ) * specularIntensityFactor;
	material.specularColorBlended = mix( material.specularColor, diffuseColor.rgb, metalnessFactor );
#else
	material.specularColor = vec3( 0.04 );
	material.specularColorBlended = mix( material.specularColor, diffuseColor.rgb, metalnessFactor );
	material.specularF90 = 1.0;
#endif
#ifdef USE_CLEARCOAT
	material.clearcoat = clearcoat;
	material.clearcoatRoughness = clearcoatRoughness;
	material.clearcoatF0 = vec3( 0.04 );
	material.clearcoatF90 = 1.0;
	#ifdef USE_CLEARCOATMAP
		material.clearcoat *= texture2D( clearcoatMap, vClearcoatMapUv ).x;
	#endif
	#ifdef USE_CLEARCOAT_ROUGHNESSMAP
		material.clearcoatRoughness *= texture2D( clearcoatRoughnessMap, vClearcoatRoughnessMapUv ).y;
	#endif
	material.clearcoat = saturate( material.clearcoat );	material.clearcoatRoughness = max( material.clearcoatRoughness, 0.045 );
	material.clearcoatRoughness += geometryRoughness;
	material.clearcoatRoughness = min( material.clearcoatRoughness, 1.0 );
#endif
#ifdef USE_DISPERSION
	material.dispersion = dispersion;
#endif
#ifdef USE_RETROREFLECTION
	material.retroreflectivity = retroreflectivity;
#endif
#ifdef USE_IRIDESCENCE
	material.iridescence = iridescence;
	material.iridescenceIOR = iridescenceIOR;
	#ifdef USE_IRIDESCENCEMAP
		material.iridescence *= texture2D( iridescenceMap, vIridescenceMapUv ).r;
	#endif
	#ifdef USE_IRIDESCENCE_THICKNESSMAP
		material.iridescenceThickness = (iridescenceThicknessMaximum - iridescenceThicknessMinimum) * texture2D( iridescenceThicknessMap, vIridescenceThicknessMapUv ).g + iridescenceThicknessMinimum;
	#else
		material.iridescenceThickness = iridescenceThicknessMaximum;
	#endif
#endif
#ifdef USE_SHEEN
	material.sheenColor = sheenColor;
	#ifdef USE_SHEEN_COLORMAP
		material.sheenColor *= texture2D( sheenColorMap, vSheenColorMapUv ).rgb;
	#endif
	material.sheenRoughness = clamp( sheenRoughness, 0.0001, 1.0 );
	#ifdef USE_SHEEN_ROUGHNESSMAP
		material.sheenRoughness *= texture2D( sheenRoughnessMap, vSheenRoughnessMapUv ).a;
	#endif
#endif
#ifdef USE_ANISOTROPY
	#ifdef USE_ANISOTROPYMAP
		mat2 anisotropyMat = mat2( anisotropyVector.x, anisotropyVector.y, - anisotropyVector.y, anisotropyVector.x );
		vec3 anisotropyPolar = texture2D( anisotropyMap, vAnisotropyMapUv ).rgb;
		vec2 anisotropyV = anisotropyMat * normalize( 2.0 * anisotropyPolar.rg - vec2( 1.0 ) ) * anisotropyPolar.b;
	#else
		vec2 anisotropyV = anisotropyVector;
	#endif
	material.anisotropy = length( anisotropyV );
	if( material.anisotropy == 0.0 ) {
		anisotropyV = vec2( 1.0, 0.0 );
	} else {
		anisotropyV /= material.anisotropy;
		material.anisotropy = saturate( material.anisotropy );
	}
	material.alphaT = mix( pow2( material.roughness ), 1.0, pow2( material.anisotropy ) );
	material.anisotropyT = tbn[ 0 ] * anisotropyV.x + tbn[ 1 ] * anisotropyV.y;
	material.anisotropyB = tbn[ 1 ] * anisotropyV.x - tbn[ 0 ] * anisotropyV.y;
#endif`,Dw=`uniform sampler2D dfgLUT;
struct PhysicalMaterial {
	vec3 diffuseColor;
	vec3 diffuseContribution;
	vec3 specularColor;
	vec3 specularColorBlended;
	float roughness;
	float metalness;
	float specularF90;
	float dispersion;
	vec2 dfg;
	vec3 multiScatteringCompensation;
	#ifdef USE_DIFFUSE_ROUGHNESS
		float diffuseRoughness;
	#endif
	#ifdef USE_RETROREFLECTION
		float retroreflectivity;
	#endif
	#ifdef USE_CLEARCOAT
		float clearcoat;
		float clearcoatRoughness;
		vec3 clearcoatF0;
		float clearcoatF90;
	#endif
	#ifdef USE_IRIDESCENCE
		float iridescence;
		float iridescenceIOR;
		float iridescenceThickness;
		vec3 iridescenceFresnel;
		vec3 iridescenceF0Dielectric;
		vec3 iridescenceF0Metallic;
	#endif
	#ifdef USE_SHEEN
		vec3 sheenColor;
		float sheenRoughness;
	#endif
	#ifdef IOR
		float ior;
	#endif
	#ifdef USE_TRANSMISSION
		float transmission;
		float transmissionAlpha;
		float thickness;
		float attenuationDistance;
		vec3 attenuationColor;
	#endif
	#ifdef USE_ANISOTROPY
		float anisotropy;
		float alphaT;
		vec3 anisotropyT;
		vec3 anisotropyB;
	#endif
};
vec3 clearcoatSpecularDirect = vec3( 0.0 );
vec3 clearcoatSpecularIndirect = vec3( 0.0 );
vec3 sheenSpecularDirect = vec3( 0.0 );
vec3 sheenSpecularIndirect = vec3(0.0 );
vec3 Schlick_to_F0( const in vec3 f, const in float f90, const in float dotVH ) {
    float x = clamp( 1.0 - dotVH, 0.0, 1.0 );
    float x2 = x * x;
    float x5 = clamp( x * x2 * x2, 0.0, 0.9999 );
    return ( f - vec3( f90 ) * x5 ) / ( 1.0 - x5 );
}
#ifdef USE_DIFFUSE_ROUGHNESS
	const float EON_EPSILON = 1e-7;
	float FON_DirectionalAlbedo( const in float mu, const in float roughness, const in float A ) {
		float muComp = 1.0 - mu;
		float gOverPi = muComp * ( 0.0571085289 + muComp * ( 0.491881867 + muComp * ( - 0.332181442 + muComp * 0.0714429953 ) ) );
		return A * ( 1.0 + roughness * gOverPi );
	}
	vec3 BRDF_EON( const in vec3 lightDir, const in vec3 viewDir, const in vec3 normal, const in vec3 diffuseColor, const in float roughness ) {
		vec3 rho = saturate( diffuseColor );
		if ( roughness <= EON_EPSILON ) return BRDF_Lambert( rho );
		float dotNL = saturate( dot( normal, lightDir ) );
		float dotNV = saturate( dot( normal, viewDir ) );
		float s = dot( lightDir, viewDir ) - dotNL * dotNV;
		float sOverT = ( s > 0.0 ) ? s / max( max( dotNL, dotNV ), EON_EPSILON ) : s;
		float A = 1.0 / ( 1.0 + ( 0.5 - 2.0 / ( 3.0 * PI ) ) * roughness );
		vec3 singleScatter = rho * RECIPROCAL_PI * A * ( 1.0 + roughness * sOverT );
		float averageAlbedo = A * ( 1.0 + ( 2.0 / 3.0 - 28.0 / ( 15.0 * PI ) ) * roughness );
		float albedoV = FON_DirectionalAlbedo( dotNV, roughness, A );
		float albedoL = FON_DirectionalAlbedo( dotNL, roughness, A );
		vec3 rhoMultiScatter = rho * rho * averageAlbedo / max( vec3( EON_EPSILON ), vec3( 1.0 ) - rho * ( 1.0 - averageAlbedo ) );
		vec3 multiScatter = rhoMultiScatter * RECIPROCAL_PI
			* max( EON_EPSILON, 1.0 - albedoV )
			* max( EON_EPSILON, 1.0 - albedoL )
			/ max( EON_EPSILON, 1.0 - averageAlbedo );
		return singleScatter + multiScatter;
	}
	vec3 EON_DirectionalAlbedo( const in vec3 diffuseColor, const in float roughness, const in float dotNV ) {
		vec3 rho = saturate( diffuseColor );
		if ( roughness <= EON_EPSILON ) return rho;
		float A = 1.0 / ( 1.0 + ( 0.5 - 2.0 / ( 3.0 * PI ) ) * roughness );
		float directionalAlbedo = FON_DirectionalAlbedo( dotNV, roughness, A );
		float averageAlbedo = A * ( 1.0 + ( 2.0 / 3.0 - 28.0 / ( 15.0 * PI ) ) * roughness );
		vec3 rhoMultiScatter = rho * rho * averageAlbedo / max( vec3( EON_EPSILON ), vec3( 1.0 ) - rho * ( 1.0 - averageAlbedo ) );
		return rho * directionalAlbedo + rhoMultiScatter * ( 1.0 - directionalAlbedo );
	}
#endif
float V_GGX_SmithCorrelated( const in float alpha, const in float dotNL, const in float dotNV ) {
	float a2 = pow2( alpha );
	float gv = dotNL * sqrt( a2 + ( 1.0 - a2 ) * pow2( dotNV ) );
	float gl = dotNV * sqrt( a2 + ( 1.0 - a2 ) * pow2( dotNL ) );
	return 0.5 / max( gv + gl, EPSILON );
}
float D_GGX( const in float alpha, const in float dotNH ) {
	float a2 = pow2( alpha );
	float denom = pow2( dotNH ) * ( a2 - 1.0 ) + 1.0;
	return RECIPROCAL_PI * a2 / pow2( denom );
}
#ifdef USE_ANISOTROPY
	float V_GGX_SmithCorrelated_Anisotropic( const in float alphaT, const in float alphaB, const in float dotTV, const in float dotBV, const in float dotTL, const in float dotBL, const in float dotNV, const in float dotNL ) {
		float gv = dotNL * length( vec3( alphaT * dotTV, alphaB * dotBV, dotNV ) );
		float gl = dotNV * length( vec3( alphaT * dotTL, alphaB * dotBL, dotNL ) );
		return 0.5 / max( gv + gl, EPSILON );
	}
	float D_GGX_Anisotropic( const in float alphaT, const in float alphaB, const in float dotNH, const in float dotTH, const in float dotBH ) {
		float a2 = alphaT * alphaB;
		highp vec3 v = vec3( alphaB * dotTH, alphaT * dotBH, a2 * dotNH );
		highp float v2 = dot( v, v );
		float w2 = a2 / v2;
		return RECIPROCAL_PI * a2 * pow2 ( w2 );
	}
#endif
#ifdef USE_CLEARCOAT
	vec3 BRDF_GGX_Clearcoat( const in vec3 lightDir, const in vec3 viewDir, const in vec3 normal, const in PhysicalMaterial material) {
		vec3 f0 = material.clearcoatF0;
		float f90 = material.clearcoatF90;
		float roughness = max( material.clearcoatRoughness, 0.045 );
		float alpha = pow2( roughness );
		vec3 halfDir = normalize( lightDir + viewDir );
		float dotNL = saturate( dot( normal, lightDir ) );
		float dotNV = saturate( dot( normal, viewDir ) );
		float dotNH = saturate( dot( normal, halfDir ) );
		float dotVH = saturate( dot( viewDir, halfDir ) );
		vec3 F = F_Schlick( f0, f90, dotVH );
		float V = V_GGX_SmithCorrelated( alpha, dotNL, dotNV );
		float D = D_GGX( alpha, dotNH );
		return F * ( V * D );
	}
#endif
vec3 BRDF_GGX( const in vec3 lightDir, const in vec3 viewDir, const in vec3 normal, const in PhysicalMaterial material ) {
	vec3 f0 = material.specularColorBlended;
	float f90 = material.specularF90;
	float roughness = max( material.roughness, 0.045 );
	float alpha = pow2( roughness );
	vec3 halfDir = normalize( lightDir + viewDir );
	float dotNL = saturate( dot( normal, lightDir ) );
	float dotNV = saturate( dot( normal, viewDir ) );
	float dotNH = saturate( dot( normal, halfDir ) );
	float dotVH = saturate( dot( viewDir, halfDir ) );
	vec3 F = F_Schlick( f0, f90, dotVH );
	#ifdef USE_IRIDESCENCE
		F = mix( F, material.iridescenceFresnel, material.iridescence );
	#endif
	#ifdef USE_ANISOTROPY
		float dotTL = dot( material.anisotropyT, lightDir );
		float dotTV = dot( material.anisotropyT, viewDir );
		float dotTH = dot( material.anisotropyT, halfDir );
		float dotBL = dot( material.anisotropyB, lightDir );
		float dotBV = dot( material.anisotropyB, viewDir );
		float dotBH = dot( material.anisotropyB, halfDir );
		float alphaT = max( material.alphaT, alpha );
		float V = V_GGX_SmithCorrelated_Anisotropic( alphaT, alpha, dotTV, dotBV, dotTL, dotBL, dotNV, dotNL );
		float D = D_GGX_Anisotropic( alphaT, alpha, dotNH, dotTH, dotBH );
	#else
		float V = V_GGX_SmithCorrelated( alpha, dotNL, dotNV );
		float D = D_GGX( alpha, dotNH );
	#endif
	return F * ( V * D );
}
vec2 LTC_Uv( const in vec3 N, const in vec3 V, const in float roughness ) {
	const float LUT_SIZE = 64.0;
	const float LUT_SCALE = ( LUT_SIZE - 1.0 ) / LUT_SIZE;
	const float LUT_BIAS = 0.5 / LUT_SIZE;
	float dotNV = saturate( dot( N, V ) );
	vec2 uv = vec2( roughness, sqrt( 1.0 - dotNV ) );
	uv = uv * LUT_SCALE + LUT_BIAS;
	return uv;
}
float LTC_ClippedSphereFormFactor( const in vec3 f ) {
	float l = length( f );
	return max( ( l * l + f.z ) / ( l + 1.0 ), 0.0 );
}
vec3 LTC_EdgeVectorFormFactor( const in vec3 v1, const in vec3 v2 ) {
	float x = dot( v1, v2 );
	float y = abs( x );
	float a = 0.8543985 + ( 0.4965155 + 0.0145206 * y ) * y;
	float b = 3.4175940 + ( 4.1616724 + y ) * y;
	float v = a / b;
	float theta_sintheta = ( x > 0.0 ) ? v : 0.5 * inversesqrt( max( 1.0 - x * x, 1e-7 ) ) - v;
	return cross( v1, v2 ) * theta_sintheta;
}
vec3 LTC_Evaluate( const in vec3 N, const in vec3 V, const in vec3 P, const in mat3 mInv, const in vec3 rectCoords[ 4 ] ) {
	vec3 v1 = rectCoords[ 1 ] - rectCoords[ 0 ];
	vec3 v2 = rectCoords[ 3 ] - rectCoords[ 0 ];
	vec3 lightNormal = cross( v1, v2 );
	if( dot( lightNormal, P - rectCoords[ 0 ] ) < 0.0 ) return vec3( 0.0 );
	vec3 T1, T2;
	T1 = normalize( V - N * dot( V, N ) );
	T2 = - cross( N, T1 );
	mat3 mat = mInv * transpose( mat3( T1, T2, N ) );
	vec3 coords[ 4 ];
	coords[ 0 ] = mat * ( rectCoords[ 0 ] - P );
	coords[ 1 ] = mat * ( rectCoords[ 1 ] - P );
	coords[ 2 ] = mat * ( rectCoords[ 2 ] - P );
	coords[ 3 ] = mat * ( rectCoords[ 3 ] - P );
	coords[ 0 ] = normalize( coords[ 0 ] );
	coords[ 1 ] = normalize( coords[ 1 ] );
	coords[ 2 ] = normalize( coords[ 2 ] );
	coords[ 3 ] = normalize( coords[ 3 ] );
	vec3 vectorFormFactor = vec3( 0.0 );
	vectorFormFactor += LTC_EdgeVectorFormFactor( coords[ 0 ], coords[ 1 ] );
	vectorFormFactor += LTC_EdgeVectorFormFactor( coords[ 1 ], coords[ 2 ] );
	vectorFormFactor += LTC_EdgeVectorFormFactor( coords[ 2 ], coords[ 3 ] );
	vectorFormFactor += LTC_EdgeVectorFormFactor( coords[ 3 ], coords[ 0 ] );
	float result = LTC_ClippedSphereFormFactor( vectorFormFactor );
	return vec3( result );
}
#if defined( USE_SHEEN )
float D_Charlie( float roughness, float dotNH ) {
	float alpha = pow2( roughness );
	float invAlpha = 1.0 / alpha;
	float cos2h = dotNH * dotNH;
	float sin2h = max( 1.0 - cos2h, 0.0078125 );
	return ( 2.0 + invAlpha ) * pow( sin2h, invAlpha * 0.5 ) / ( 2.0 * PI );
}
float V_Neubelt( float dotNV, float dotNL ) {
	return saturate( 1.0 / ( 4.0 * ( dotNL + dotNV - dotNL * dotNV ) ) );
}
vec3 BRDF_Sheen( const in vec3 lightDir, const in vec3 viewDir, const in vec3 normal, vec3 sheenColor, const in float sheenRoughness ) {
	vec3 halfDir = normalize( lightDir + viewDir );
	float dotNL = saturate( dot( normal, lightDir ) );
	float dotNV = saturate( dot( normal, viewDir ) );
	float dotNH = saturate( dot( normal, halfDir ) );
	float D = D_Charlie( sheenRoughness, dotNH );
	float V = V_Neubelt( dotNV, dotNL );
	return sheenColor * ( D * V );
}
#endif
float IBLSheenBRDF( const in vec3 normal, const in vec3 viewDir, const in float roughness ) {
	float dotNV = saturate( dot( normal, viewDir ) );
	float r2 = roughness * roughness;
	float rInv = 1.0 / ( roughness + 0.1 );
	float a = -1.9362 + 1.0678 * roughness + 0.4573 * r2 - 0.8469 * rInv;
	float b = -0.6014 + 0.5538 * roughness - 0.4670 * r2 - 0.1255 * rInv;
	float DG = exp( a * dotNV + b );
	return saturate( DG );
}
vec3 EnvironmentBRDF( const in vec3 normal, const in vec3 viewDir, const in vec3 specularColor, const in float specularF90, const in float roughness ) {
	float dotNV = saturate( dot( normal, viewDir ) );
	vec2 fab = texture2D( dfgLUT, vec2( roughness, dotNV ) ).rg;
	return specularColor * fab.x + specularF90 * fab.y;
}
#ifdef USE_IRIDESCENCE
void computeMultiscatteringIridescence( const in vec2 fab, const in vec3 specularColor, const in float specularF90, const in float iridescence, const in vec3 iridescenceF0, inout vec3 singleScatter, inout vec3 multiScatter ) {
#else
void computeMultiscattering( const in vec2 fab, const in vec3 specularColor, const in float specularF90, inout vec3 singleScatter, inout vec3 multiScatter ) {
#endif
	#ifdef USE_IRIDESCENCE
		vec3 Fr = mix( specularColor, iridescenceF0, iridescence );
	#else
		vec3 Fr = specularColor;
	#endif
	vec3 FssEss = Fr * fab.x + specularF90 * fab.y;
	float Ess = fab.x + fab.y;
	float Ems = 1.0 - Ess;
	vec3 Favg = Fr + ( 1.0 - Fr ) * 0.047619;	vec3 Fms = FssEss * Favg / ( 1.0 - Ems * Favg );
	singleScatter += FssEss;
	multiScatter += Fms * Ems;
}
#if NUM_RECT_AREA_LIGHTS > 0
	void RE_Direct_RectArea_Physical( const in RectAreaLight rectAreaLight, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in PhysicalMaterial material, inout ReflectedLight reflectedLight ) {
		vec3 normal = geometryNormal;
		vec3 viewDir = geometryViewDir;
		vec3 position = geometryPosition;
		vec3 lightPos = rectAreaLight.position;
		vec3 halfWidth = rectAreaLight.halfWidth;
		vec3 halfHeight = rectAreaLight.halfHeight;
		vec3 lightColor = rectAreaLight.color;
		float roughness = material.roughness;
		vec3 rectCoords[ 4 ];
		rectCoords[ 0 ] = lightPos + halfWidth - halfHeight;		rectCoords[ 1 ] = lightPos - halfWidth - halfHeight;
		rectCoords[ 2 ] = lightPos - halfWidth + halfHeight;
		rectCoords[ 3 ] = lightPos + halfWidth + halfHeight;
		vec2 uv = LTC_Uv( normal, viewDir, roughness );
		vec4 t1 = texture2D( ltc_1, uv );
		vec4 t2 = texture2D( ltc_2, uv );
		mat3 mInv = mat3(
			vec3( t1.x, 0, t1.y ),
			vec3(    0, 1,    0 ),
			vec3( t1.z, 0, t1.w )
		);
		vec3 fresnel = ( material.specularColorBlended * t2.x + ( material.specularF90 - material.specularColorBlended ) * t2.y );
		reflectedLight.directSpecular += lightColor * fresnel * LTC_Evaluate( normal, viewDir, position, mInv, rectCoords );
		reflectedLight.directDiffuse += lightColor * material.diffuseContribution * LTC_Evaluate( normal, viewDir, position, mat3( 1.0 ), rectCoords );
		#ifdef USE_CLEARCOAT
			vec3 Ncc = geometryClearcoatNormal;
			vec2 uvClearcoat = LTC_Uv( Ncc, viewDir, material.clearcoatRoughness );
			vec4 t1Clearcoat = texture2D( ltc_1, uvClearcoat );
			vec4 t2Clearcoat = texture2D( ltc_2, uvClearcoat );
			mat3 mInvClearcoat = mat3(
				vec3( t1Clearcoat.x, 0, t1Clearcoat.y ),
				vec3(             0, 1,             0 ),
				vec3( t1Clearcoat.z, 0, t1Clearcoat.w )
			);
			vec3 fresnelClearcoat = material.clearcoatF0 * t2Clearcoat.x + ( material.clearcoatF90 - material.clearcoatF0 ) * t2Clearcoat.y;
			clearcoatSpecularDirect += lightColor * fresnelClearcoat * LTC_Evaluate( Ncc, viewDir, position, mInvClearcoat, rectCoords );
		#endif
	}
#endif
void RE_Direct_Physical( const in IncidentLight directLight, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in PhysicalMaterial material, inout ReflectedLight reflectedLight ) {
	float dotNL = saturate( dot( geometryNormal, directLight.direction ) );
	vec3 irradiance = dotNL * directLight.color;
	#ifdef USE_CLEARCOAT
		float dotNLcc = saturate( dot( geometryClearcoatNormal, directLight.direction ) );
		vec3 ccIrradiance = dotNLcc * directLight.color;
		clearcoatSpecularDirect += ccIrradiance * BRDF_GGX_Clearcoat( directLight.direction, geometryViewDir, geometryClearcoatNormal, material );
	#endif
	#ifdef USE_SHEEN
 
 		sheenSpecularDirect += irradiance * BRDF_Sheen( directLight.direction, geometryViewDir, geometryNormal, material.sheenColor, material.sheenRoughness );
 
 		float sheenAlbedoV = IBLSheenBRDF( geometryNormal, geometryViewDir, material.sheenRoughness );
 		float sheenAlbedoL = IBLSheenBRDF( geometryNormal, directLight.direction, material.sheenRoughness );
 
 		float sheenEnergyComp = 1.0 - max3( material.sheenColor ) * max( sheenAlbedoV, sheenAlbedoL );
 
 		irradiance *= sheenEnergyComp;
 
 	#endif
	vec3 specularBRDF = BRDF_GGX( directLight.direction, geometryViewDir, geometryNormal, material );
	#ifdef USE_RETROREFLECTION
		vec3 retroViewDir = reflect( - geometryViewDir, geometryNormal );
		vec3 retroSpecularBRDF = BRDF_GGX( directLight.direction, retroViewDir, geometryNormal, material );
		specularBRDF = mix( specularBRDF, retroSpecularBRDF, saturate( material.retroreflectivity ) );
	#endif
	reflectedLight.directSpecular += irradiance * specularBRDF * material.multiScatteringCompensation;
	vec3 halfDir = normalize( directLight.direction + geometryViewDir );
	float dotVH = saturate( dot( geometryViewDir, halfDir ) );
	vec3 F = F_Schlick( material.specularColor, material.specularF90, dotVH );
	#ifdef USE_RETROREFLECTION
		vec3 retroHalfDir = normalize( directLight.direction + retroViewDir );
		float dotRetroVH = saturate( dot( retroViewDir, retroHalfDir ) );
		vec3 retroF = F_Schlick( material.specularColor, material.specularF90, dotRetroVH );
		F = mix( F, retroF, saturate( material.retroreflectivity ) );
	#endif
	#ifdef USE_DIFFUSE_ROUGHNESS
		vec3 diffuseBRDF = BRDF_EON( directLight.direction, geometryViewDir, geometryNormal, material.diffuseColor, material.diffuseRoughness ) * ( 1.0 - material.metalness );
	#else
		vec3 diffuseBRDF = BRDF_Lambert( material.diffuseContribution );
	#endif
	reflectedLight.directDiffuse += irradiance * diffuseBRDF * ( 1.0 - F );
}
void RE_IndirectDiffuse_Physical( const in vec3 irradiance, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in PhysicalMaterial material, inout ReflectedLight reflectedLight ) {
	vec3 singleScattering = vec3( 0.0 );
	vec3 multiScattering = vec3( 0.0 );
	#ifdef USE_IRIDESCENCE
		computeMultiscatteringIridescence( material.dfg, material.specularColor, material.specularF90, material.iridescence, material.iridescenceF0Dielectric, singleScattering, multiScattering );
	#else
		computeMultiscattering( material.dfg, material.specularColor, material.specularF90, singleScattering, multiScattering );
	#endif
	#ifdef USE_DIFFUSE_ROUGHNESS
		float dotNV = saturate( dot( geometryNormal, geometryViewDir ) );
		vec3 diffuseAlbedo = EON_DirectionalAlbedo( material.diffuseColor, material.diffuseRoughness, dotNV ) * ( 1.0 - material.metalness );
		vec3 diffuse = irradiance * RECIPROCAL_PI * diffuseAlbedo * ( 1.0 - singleScattering - multiScattering );
	#else
		vec3 diffuse = irradiance * BRDF_Lambert( material.diffuseContribution ) * ( 1.0 - singleScattering - multiScattering );
	#endif
	#ifdef USE_SHEEN
		float sheenAlbedo = IBLSheenBRDF( geometryNormal, geometryViewDir, material.sheenRoughness );
		sheenSpecularIndirect += irradiance * material.sheenColor * sheenAlbedo * RECIPROCAL_PI;
		float sheenEnergyComp = 1.0 - max3( material.sheenColor ) * sheenAlbedo;
		diffuse *= sheenEnergyComp;
	#endif
	reflectedLight.indirectDiffuse += diffuse;
}
void RE_IndirectSpecular_Physical( const in vec3 radiance, const in vec3 irradiance, const in vec3 clearcoatRadiance, const in vec3 geometryPosition, const in vec3 geometryNormal, const in vec3 geometryViewDir, const in vec3 geometryClearcoatNormal, const in PhysicalMaterial material, inout ReflectedLight reflectedLight) {
	#ifdef USE_CLEARCOAT
		clearcoatSpecularIndirect += clearcoatRadiance * EnvironmentBRDF( geometryClearcoatNormal, geometryViewDir, material.clearcoatF0, material.clearcoatF90, material.clearcoatRoughness );
	#endif
	#ifdef USE_SHEEN
		sheenSpecularIndirect += irradiance * material.sheenColor * IBLSheenBRDF( geometryNormal, geometryViewDir, material.sheenRoughness ) * RECIPROCAL_PI;
 	#endif
	vec3 singleScatteringDielectric = vec3( 0.0 );
	vec3 multiScatteringDielectric = vec3( 0.0 );
	vec3 singleScatteringMetallic = vec3( 0.0 );
	vec3 multiScatteringMetallic = vec3( 0.0 );
	#ifdef USE_IRIDESCENCE
		computeMultiscatteringIridescence( material.dfg, material.specularColor, material.specularF90, material.iridescence, material.iridescenceF0Dielectric, singleScatteringDielectric, multiScatteringDielectric );
		computeMultiscatteringIridescence( material.dfg, material.diffuseColor, material.specularF90, material.iridescence, material.iridescenceF0Metallic, singleScatteringMetallic, multiScatteringMetallic );
	#else
		computeMultiscattering( material.dfg, material.specularColor, material.specularF90, singleScatteringDielectric, multiScatteringDielectric );
		computeMultiscattering( material.dfg, material.diffuseColor, material.specularF90, singleScatteringMetallic, multiScatteringMetallic );
	#endif
	vec3 singleScattering = mix( singleScatteringDielectric, singleScatteringMetallic, material.metalness );
	vec3 multiScattering = mix( multiScatteringDielectric, multiScatteringMetallic, material.metalness );
	vec3 totalScatteringDielectric = singleScatteringDielectric + multiScatteringDielectric;
	#ifdef USE_DIFFUSE_ROUGHNESS
		float dotNV = saturate( dot( geometryNormal, geometryViewDir ) );
		vec3 diffuse = EON_DirectionalAlbedo( material.diffuseColor, material.diffuseRoughness, dotNV ) * ( 1.0 - material.metalness ) * ( 1.0 - totalScatteringDielectric );
	#else
		vec3 diffuse = material.diffuseContribution * ( 1.0 - totalScatteringDielectric );
	#endif
	vec3 cosineWeightedIrradiance = irradiance * RECIPROCAL_PI;
	vec3 indirectSpecular = radiance * singleScattering;
	indirectSpecular += multiScattering * cosineWeightedIrradiance;
	vec3 indirectDiffuse = diffuse * cosineWeightedIrradiance;
	#ifdef USE_SHEEN
		float sheenAlbedo = IBLSheenBRDF( geometryNormal, geometryViewDir, material.sheenRoughness );
		float sheenEnergyComp = 1.0 - max3( material.sheenColor ) * sheenAlbedo;
		indirectSpecular *= sheenEnergyComp;
		indirectDiffuse *= sheenEnergyComp;
	#endif
	reflectedLight.indirectSpecular += indirectSpecular;
	reflectedLight.indirectDiffuse += indirectDiffuse;
}
#define RE_Direct				RE_Direct_Physical
#define RE_Direct_RectArea		RE_Direct_RectArea_Physical
#define RE_IndirectDiffuse		RE_IndirectDiffuse_Physical
#define RE_IndirectSpecular		RE_IndirectSpecular_Physical
float computeSpecularOcclusion( const in float dotNV, const in float ambientOcclusion, const in float roughness ) {
	return saturate( pow( dotNV + ambientOcclusion, exp2( - 16.0 * roughness - 1.0 ) ) - 1.0 + ambientOcclusion );
}`,Nw=`
vec3 geometryPosition = - vViewPosition;
vec3 geometryNormal = normal;
vec3 geometryViewDir = ( isOrthographic ) ? vec3( 0, 0, 1 ) : normalize( vViewPosition );
vec3 geometryClearcoatNormal = vec3( 0.0 );
#ifdef USE_CLEARCOAT
	geometryClearcoatNormal = clearcoatNormal;
#endif
#ifdef USE_IRIDESCENCE
	float dotNVi = saturate( dot( normal, geometryViewDir ) );
	if ( material.iridescenceThickness == 0.0 ) {
		material.iridescence = 0.0;
	} else {
		material.iridescence = saturate( material.iridescence );
	}
	if ( material.iridescence > 0.0 ) {
		vec3 iridescenceFresnelDielectric = evalIridescence( 1.0, material.iridescenceIOR, dotNVi, material.iridescenceThickness, material.specularColor );
		vec3 iridescenceFresnelMetallic = evalIridescence( 1.0, material.iridescenceIOR, dotNVi, material.iridescenceThickness, material.diffuseColor );
		material.iridescenceFresnel = mix( iridescenceFresnelDielectric, iridescenceFresnelMetallic, material.metalness );
		material.iridescenceF0Dielectric = Schlick_to_F0( iridescenceFresnelDielectric, 1.0, dotNVi );
		material.iridescenceF0Metallic = Schlick_to_F0( iridescenceFresnelMetallic, 1.0, dotNVi );
	}
#endif
#ifdef STANDARD
	float dotNVms = saturate( dot( geometryNormal, geometryViewDir ) );
	material.dfg = texture2D( dfgLUT, vec2( material.roughness, dotNVms ) ).rg;
	#if ( NUM_SUN_LIGHTS > 0 || NUM_DIR_LIGHTS > 0 || NUM_POINT_LIGHTS > 0 || NUM_SPOT_LIGHTS > 0 )
		float EssMs = material.dfg.x + material.dfg.y;
		material.multiScatteringCompensation = 1.0 + material.specularColorBlended * ( 1.0 / EssMs - 1.0 );
	#endif
#endif
IncidentLight directLight;
#if ( NUM_POINT_LIGHTS > 0 ) && defined( RE_Direct )
	PointLight pointLight;
	#if defined( USE_SHADOWMAP ) && NUM_POINT_LIGHT_SHADOWS > 0
	PointLightShadow pointLightShadow;
	#endif
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_POINT_LIGHTS; i ++ ) {
		pointLight = pointLights[ i ];
		getPointLightInfo( pointLight, geometryPosition, directLight );
		#if defined( USE_SHADOWMAP ) && ( UNROLLED_LOOP_INDEX < NUM_POINT_LIGHT_SHADOWS ) && ( defined( SHADOWMAP_TYPE_PCF ) || defined( SHADOWMAP_TYPE_BASIC ) )
		pointLightShadow = pointLightShadows[ i ];
		directLight.color *= ( directLight.visible && receiveShadow ) ? getPointShadow( pointShadowMap[ i ], pointLightShadow.shadowMapSize, pointLightShadow.shadowIntensity, pointLightShadow.shadowBias, pointLightShadow.shadowRadius, vPointShadowCoord[ i ], pointLightShadow.shadowCameraNear, pointLightShadow.shadowCameraFar ) : 1.0;
		#endif
		RE_Direct( directLight, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
	}
	#pragma unroll_loop_end
#endif
#if ( NUM_SPOT_LIGHTS > 0 ) && defined( RE_Direct )
	SpotLight spotLight;
	vec4 spotColor;
	vec3 spotLightCoord;
	bool inSpotLightMap;
	#if defined( USE_SHADOWMAP ) && NUM_SPOT_LIGHT_SHADOWS > 0
	SpotLightShadow spotLightShadow;
	#endif
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_SPOT_LIGHTS; i ++ ) {
		spotLight = spotLights[ i ];
		getSpotLightInfo( spotLight, geometryPosition, directLight );
		#if ( UNROLLED_LOOP_INDEX < NUM_SPOT_LIGHT_SHADOWS_WITH_MAPS )
		#define SPOT_LIGHT_MAP_INDEX UNROLLED_LOOP_INDEX
		#elif ( UNROLLED_LOOP_INDEX < NUM_SPOT_LIGHT_SHADOWS )
		#define SPOT_LIGHT_MAP_INDEX NUM_SPOT_LIGHT_MAPS
		#else
		#define SPOT_LIGHT_MAP_INDEX ( UNROLLED_LOOP_INDEX - NUM_SPOT_LIGHT_SHADOWS + NUM_SPOT_LIGHT_SHADOWS_WITH_MAPS )
		#endif
		#if ( SPOT_LIGHT_MAP_INDEX < NUM_SPOT_LIGHT_MAPS )
			spotLightCoord = vSpotLightCoord[ i ].xyz / vSpotLightCoord[ i ].w;
			inSpotLightMap = all( lessThan( abs( spotLightCoord * 2. - 1. ), vec3( 1.0 ) ) );
			spotColor = texture2D( spotLightMap[ SPOT_LIGHT_MAP_INDEX ], spotLightCoord.xy );
			directLight.color = inSpotLightMap ? directLight.color * spotColor.rgb : directLight.color;
		#endif
		#undef SPOT_LIGHT_MAP_INDEX
		#if defined( USE_SHADOWMAP ) && ( UNROLLED_LOOP_INDEX < NUM_SPOT_LIGHT_SHADOWS )
		spotLightShadow = spotLightShadows[ i ];
		directLight.color *= ( directLight.visible && receiveShadow ) ? getShadow( spotShadowMap[ i ], spotLightShadow.shadowMapSize, spotLightShadow.shadowIntensity, spotLightShadow.shadowBias, spotLightShadow.shadowRadius, vSpotLightCoord[ i ] ) : 1.0;
		#endif
		RE_Direct( directLight, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
	}
	#pragma unroll_loop_end
#endif
#if ( NUM_SUN_LIGHTS > 0 ) && defined( RE_Direct )
	SunLight sunLight;
	#if defined( USE_SHADOWMAP ) && NUM_SUN_LIGHT_SHADOWS > 0
	SunLightShadow sunLightShadow;
	#endif
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_SUN_LIGHTS; i ++ ) {
		sunLight = sunLights[ i ];
		getSunLightInfo( sunLight, directLight );
		#if defined( USE_SHADOWMAP ) && ( UNROLLED_LOOP_INDEX < NUM_SUN_LIGHT_SHADOWS )
		sunLightShadow = sunLightShadows[ i ];
		directLight.color *= ( directLight.visible && receiveShadow ) ? getSunShadow( sunShadowMap[ i ], sunLightShadow, UNROLLED_LOOP_INDEX ) : 1.0;
		#endif
		RE_Direct( directLight, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
	}
	#pragma unroll_loop_end
#endif
#if ( NUM_DIR_LIGHTS > 0 ) && defined( RE_Direct )
	DirectionalLight directionalLight;
	#if defined( USE_SHADOWMAP ) && NUM_DIR_LIGHT_SHADOWS > 0
	DirectionalLightShadow directionalLightShadow;
	#endif
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_DIR_LIGHTS; i ++ ) {
		directionalLight = directionalLights[ i ];
		getDirectionalLightInfo( directionalLight, directLight );
		#if defined( USE_SHADOWMAP ) && ( UNROLLED_LOOP_INDEX < NUM_DIR_LIGHT_SHADOWS )
		directionalLightShadow = directionalLightShadows[ i ];
		directLight.color *= ( directLight.visible && receiveShadow ) ? getShadow( directionalShadowMap[ i ], directionalLightShadow.shadowMapSize, directionalLightShadow.shadowIntensity, directionalLightShadow.shadowBias, directionalLightShadow.shadowRadius, vDirectionalShadowCoord[ i ] ) : 1.0;
		#endif
		RE_Direct( directLight, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
	}
	#pragma unroll_loop_end
#endif
#if ( NUM_RECT_AREA_LIGHTS > 0 ) && defined( RE_Direct_RectArea )
	RectAreaLight rectAreaLight;
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_RECT_AREA_LIGHTS; i ++ ) {
		rectAreaLight = rectAreaLights[ i ];
		RE_Direct_RectArea( rectAreaLight, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
	}
	#pragma unroll_loop_end
#endif
#if defined( RE_IndirectDiffuse )
	vec3 iblIrradiance = vec3( 0.0 );
	vec3 irradiance = getAmbientLightIrradiance( ambientLightColor );
	#if defined( USE_LIGHT_PROBES )
		irradiance += getLightProbeIrradiance( lightProbe, geometryNormal );
	#endif
	#if ( NUM_HEMI_LIGHTS > 0 )
		#pragma unroll_loop_start
		for ( int i = 0; i < NUM_HEMI_LIGHTS; i ++ ) {
			irradiance += getHemisphereLightIrradiance( hemisphereLights[ i ], geometryNormal );
		}
		#pragma unroll_loop_end
	#endif
	#if NUM_LIGHT_PROBE_GRIDS > 0
		vec3 probeWorldPos = ( ( vec4( geometryPosition, 1.0 ) - viewMatrix[ 3 ] ) * viewMatrix ).xyz;
		vec3 probeWorldNormal = transformNormalByInverseViewMatrix( geometryNormal, viewMatrix );
		int probeGrid = - 1;
		#pragma unroll_loop_start
		for ( int i = 0; i < NUM_LIGHT_PROBE_GRIDS; i ++ ) {
			if ( isInsideLightProbeGrid( probeWorldPos, probeWorldNormal, probesMin[ i ], probesMax[ i ], probesResolution[ i ] ) ) probeGrid = UNROLLED_LOOP_INDEX;
		}
		#pragma unroll_loop_end
		#pragma unroll_loop_start
		for ( int i = 0; i < NUM_LIGHT_PROBE_GRIDS; i ++ ) {
			if ( probeGrid == UNROLLED_LOOP_INDEX ) irradiance += getLightProbeGridIrradiance( probesSH[ i ], probesMin[ i ], probesMax[ i ], probesResolution[ i ], probeWorldPos, probeWorldNormal );
		}
		#pragma unroll_loop_end
	#endif
#endif
#if defined( RE_IndirectSpecular )
	vec3 radiance = vec3( 0.0 );
	vec3 clearcoatRadiance = vec3( 0.0 );
#endif`,Uw=`#if defined( RE_IndirectDiffuse )
	#ifdef USE_LIGHTMAP
		vec4 lightMapTexel = texture2D( lightMap, vLightMapUv );
		vec3 lightMapIrradiance = lightMapTexel.rgb * lightMapIntensity;
		irradiance += lightMapIrradiance;
	#endif
	#if defined( USE_ENVMAP ) && defined( ENVMAP_TYPE_PMREM )
		#if defined( STANDARD ) || defined( LAMBERT ) || defined( PHONG )
			iblIrradiance += getIBLIrradiance( geometryNormal );
		#endif
	#endif
#endif
#if defined( USE_ENVMAP ) && defined( RE_IndirectSpecular )
	#ifdef USE_ANISOTROPY
		vec3 iblRadiance = getIBLAnisotropyRadiance( geometryViewDir, geometryNormal, material.roughness, material.anisotropyB, material.anisotropy );
	#else
		vec3 iblRadiance = getIBLRadiance( geometryViewDir, geometryNormal, material.roughness );
	#endif
	#ifdef USE_RETROREFLECTION
		#ifdef USE_ANISOTROPY
			vec3 retroIBLRadiance = getIBLAnisotropyRetroRadiance( geometryViewDir, geometryNormal, material.roughness, material.anisotropyB, material.anisotropy );
		#else
			vec3 retroIBLRadiance = getIBLRetroRadiance( geometryViewDir, geometryNormal, material.roughness );
		#endif
		iblRadiance = mix( iblRadiance, retroIBLRadiance, saturate( material.retroreflectivity ) );
	#endif
	radiance += iblRadiance;
	#ifdef USE_CLEARCOAT
		clearcoatRadiance += getIBLRadiance( geometryViewDir, geometryClearcoatNormal, material.clearcoatRoughness );
	#endif
#endif`,kw=`#if defined( RE_IndirectDiffuse )
	#if defined( LAMBERT ) || defined( PHONG )
		irradiance += iblIrradiance;
	#endif
	RE_IndirectDiffuse( irradiance, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
#endif
#if defined( RE_IndirectSpecular )
	RE_IndirectSpecular( radiance, iblIrradiance, clearcoatRadiance, geometryPosition, geometryNormal, geometryViewDir, geometryClearcoatNormal, material, reflectedLight );
#endif`,Ow=`#if NUM_LIGHT_PROBE_GRIDS > 0
uniform highp sampler3D probesSH[ NUM_LIGHT_PROBE_GRIDS ];
uniform vec3 probesMin[ NUM_LIGHT_PROBE_GRIDS ];
uniform vec3 probesMax[ NUM_LIGHT_PROBE_GRIDS ];
uniform vec3 probesResolution[ NUM_LIGHT_PROBE_GRIDS ];
bool isInsideLightProbeGrid( vec3 worldPos, vec3 worldNormal, vec3 probesMin, vec3 probesMax, vec3 probesResolution ) {
	vec3 spacing = ( probesMax - probesMin ) / probesResolution;
	vec3 samplePos = worldPos + worldNormal * spacing * 0.5;
	vec3 margin = spacing * 0.01;
	return all( greaterThanEqual( samplePos, probesMin - margin ) ) && all( lessThanEqual( samplePos, probesMax + margin ) );
}
vec3 getLightProbeGridIrradiance( highp sampler3D probesSH, vec3 probesMin, vec3 probesMax, vec3 probesResolution, vec3 worldPos, vec3 worldNormal ) {
	vec3 res = probesResolution;
	vec3 gridRange = probesMax - probesMin;
	vec3 probeSpacing = gridRange / res;
	vec3 samplePos = worldPos + worldNormal * probeSpacing * 0.5;
	vec3 uvw = clamp( ( samplePos - probesMin ) / gridRange, 0.5 / res, 1.0 - 0.5 / res );
	float nz          = res.z;
	float paddedSlices = nz + 2.0;
	float atlasDepth  = 7.0 * paddedSlices;
	float uvZBase     = uvw.z * nz + 1.0;
	vec4 s0 = texture( probesSH, vec3( uvw.xy, ( uvZBase                       ) / atlasDepth ) );
	vec4 s1 = texture( probesSH, vec3( uvw.xy, ( uvZBase +       paddedSlices   ) / atlasDepth ) );
	vec4 s2 = texture( probesSH, vec3( uvw.xy, ( uvZBase + 2.0 * paddedSlices   ) / atlasDepth ) );
	vec4 s3 = texture( probesSH, vec3( uvw.xy, ( uvZBase + 3.0 * paddedSlices   ) / atlasDepth ) );
	vec4 s4 = texture( probesSH, vec3( uvw.xy, ( uvZBase + 4.0 * paddedSlices   ) / atlasDepth ) );
	vec4 s5 = texture( probesSH, vec3( uvw.xy, ( uvZBase + 5.0 * paddedSlices   ) / atlasDepth ) );
	vec4 s6 = texture( probesSH, vec3( uvw.xy, ( uvZBase + 6.0 * paddedSlices   ) / atlasDepth ) );
	vec3 c0 = s0.xyz;
	vec3 c1 = vec3( s0.w, s1.xy );
	vec3 c2 = vec3( s1.zw, s2.x );
	vec3 c3 = s2.yzw;
	vec3 c4 = s3.xyz;
	vec3 c5 = vec3( s3.w, s4.xy );
	vec3 c6 = vec3( s4.zw, s5.x );
	vec3 c7 = s5.yzw;
	vec3 c8 = s6.xyz;
	float x = worldNormal.x, y = worldNormal.y, z = worldNormal.z;
	vec3 result = c0 * 0.886227;
	result += c1 * 2.0 * 0.511664 * y;
	result += c2 * 2.0 * 0.511664 * z;
	result += c3 * 2.0 * 0.511664 * x;
	result += c4 * 2.0 * 0.429043 * x * y;
	result += c5 * 2.0 * 0.429043 * y * z;
	result += c6 * ( 0.743125 * z * z - 0.247708 );
	result += c7 * 2.0 * 0.429043 * x * z;
	result += c8 * 0.429043 * ( x * x - y * y );
	return max( result, vec3( 0.0 ) );
}
#endif`,Fw=`#if defined( USE_LOGARITHMIC_DEPTH_BUFFER )
	gl_FragDepth = vIsPerspective == 0.0 ? gl_FragCoord.z : log2( vFragDepth ) * logDepthBufFC * 0.5;
#endif`,Bw=`#if defined( USE_LOGARITHMIC_DEPTH_BUFFER )
	uniform float logDepthBufFC;
	varying float vFragDepth;
	varying float vIsPerspective;
#endif`,zw=`#ifdef USE_LOGARITHMIC_DEPTH_BUFFER
	varying float vFragDepth;
	varying float vIsPerspective;
#endif`,Gw=`#ifdef USE_LOGARITHMIC_DEPTH_BUFFER
	vFragDepth = 1.0 + gl_Position.w;
	vIsPerspective = float( isPerspectiveMatrix( projectionMatrix ) );
#endif`,Vw=`#ifdef USE_MAP
	vec4 sampledDiffuseColor = texture2D( map, vMapUv );
	#ifdef DECODE_VIDEO_TEXTURE
		sampledDiffuseColor = sRGBTransferEOTF( sampledDiffuseColor );
	#endif
	diffuseColor *= sampledDiffuseColor;
#endif`,Hw=`#ifdef USE_MAP
	uniform sampler2D map;
#endif`,Ww=`#if defined( USE_MAP ) || defined( USE_ALPHAMAP )
	#if defined( USE_POINTS_UV )
		vec2 uv = vUv;
	#else
		vec2 uv = ( uvTransform * vec3( gl_PointCoord.x, 1.0 - gl_PointCoord.y, 1 ) ).xy;
	#endif
#endif
#ifdef USE_MAP
	diffuseColor *= texture2D( map, uv );
#endif
#ifdef USE_ALPHAMAP
	diffuseColor.a *= texture2D( alphaMap, uv ).g;
#endif`,Xw=`#if defined( USE_POINTS_UV )
	varying vec2 vUv;
#else
	#if defined( USE_MAP ) || defined( USE_ALPHAMAP )
		uniform mat3 uvTransform;
	#endif
#endif
#ifdef USE_MAP
	uniform sampler2D map;
#endif
#ifdef USE_ALPHAMAP
	uniform sampler2D alphaMap;
#endif`,$w=`float metalnessFactor = metalness;
#ifdef USE_METALNESSMAP
	vec4 texelMetalness = texture2D( metalnessMap, vMetalnessMapUv );
	metalnessFactor *= texelMetalness.b;
#endif`,qw=`#ifdef USE_METALNESSMAP
	uniform sampler2D metalnessMap;
#endif`,Yw=`#ifdef USE_INSTANCING_MORPH
	float morphTargetInfluences[ MORPHTARGETS_COUNT ];
	float morphTargetBaseInfluence = texelFetch( morphTexture, ivec2( 0, gl_InstanceID ), 0 ).r;
	for ( int i = 0; i < MORPHTARGETS_COUNT; i ++ ) {
		morphTargetInfluences[i] =  texelFetch( morphTexture, ivec2( i + 1, gl_InstanceID ), 0 ).r;
	}
#endif`,Zw=`#if defined( USE_MORPHCOLORS )
	#if defined( USE_COLOR_ALPHA )
		vColor *= morphTargetBaseInfluence;
	#elif defined( USE_COLOR )
		vColor.rgb *= morphTargetBaseInfluence;
	#endif
	for ( int i = 0; i < MORPHTARGETS_COUNT; i ++ ) {
		#if defined( USE_COLOR_ALPHA )
			if ( morphTargetInfluences[ i ] != 0.0 ) vColor += getMorph( gl_VertexID, i, 2 ) * morphTargetInfluences[ i ];
		#elif defined( USE_COLOR )
			if ( morphTargetInfluences[ i ] != 0.0 ) vColor.rgb += getMorph( gl_VertexID, i, 2 ).rgb * morphTargetInfluences[ i ];
		#endif
	}
#endif`,Kw=`#ifdef USE_MORPHNORMALS
	objectNormal *= morphTargetBaseInfluence;
	for ( int i = 0; i < MORPHTARGETS_COUNT; i ++ ) {
		if ( morphTargetInfluences[ i ] != 0.0 ) objectNormal += getMorph( gl_VertexID, i, 1 ).xyz * morphTargetInfluences[ i ];
	}
#endif`,Jw=`#ifdef USE_MORPHTARGETS
	#ifndef USE_INSTANCING_MORPH
		uniform float morphTargetBaseInfluence;
		uniform float morphTargetInfluences[ MORPHTARGETS_COUNT ];
	#endif
	uniform sampler2DArray morphTargetsTexture;
	uniform ivec2 morphTargetsTextureSize;
	vec4 getMorph( const in int vertexIndex, const in int morphTargetIndex, const in int offset ) {
		int texelIndex = vertexIndex * MORPHTARGETS_TEXTURE_STRIDE + offset;
		int y = texelIndex / morphTargetsTextureSize.x;
		int x = texelIndex - y * morphTargetsTextureSize.x;
		ivec3 morphUV = ivec3( x, y, morphTargetIndex );
		return texelFetch( morphTargetsTexture, morphUV, 0 );
	}
#endif`,jw=`#ifdef USE_MORPHTARGETS
	transformed *= morphTargetBaseInfluence;
	for ( int i = 0; i < MORPHTARGETS_COUNT; i ++ ) {
		if ( morphTargetInfluences[ i ] != 0.0 ) transformed += getMorph( gl_VertexID, i, 0 ).xyz * morphTargetInfluences[ i ];
	}
#endif`,Qw=`float faceDirection = gl_FrontFacing ? 1.0 : - 1.0;
#ifdef FLAT_SHADED
	vec3 fdx = dFdx( vViewPosition );
	vec3 fdy = dFdy( vViewPosition );
	vec3 normal = normalize( cross( fdx, fdy ) );
#else
	vec3 normal = normalize( vNormal );
	#ifdef DOUBLE_SIDED
		normal *= faceDirection;
	#endif
#endif
#if defined( USE_NORMALMAP_TANGENTSPACE ) || defined( USE_CLEARCOAT_NORMALMAP ) || defined( USE_ANISOTROPY )
	#ifdef USE_TANGENT
		mat3 tbn = mat3( normalize( vTangent ), normalize( vBitangent ), normal );
	#else
		mat3 tbn = getTangentFrame( - vViewPosition, normal,
		#if defined( USE_NORMALMAP )
			vNormalMapUv
		#elif defined( USE_CLEARCOAT_NORMALMAP )
			vClearcoatNormalMapUv
		#else
			vUv
		#endif
		);
	#endif
	#ifdef DOUBLE_SIDED
		tbn[0] *= faceDirection;
		tbn[1] *= faceDirection;
	#endif
#endif
#ifdef USE_CLEARCOAT_NORMALMAP
	#ifdef USE_TANGENT
		mat3 tbn2 = mat3( normalize( vTangent ), normalize( vBitangent ), normal );
	#else
		mat3 tbn2 = getTangentFrame( - vViewPosition, normal, vClearcoatNormalMapUv );
	#endif
	#ifdef DOUBLE_SIDED
		tbn2[0] *= faceDirection;
		tbn2[1] *= faceDirection;
	#endif
#endif
vec3 nonPerturbedNormal = normal;`,tT=`#ifdef USE_NORMALMAP_OBJECTSPACE
	normal = texture2D( normalMap, vNormalMapUv ).xyz * 2.0 - 1.0;
	#ifdef FLIP_SIDED
		normal = - normal;
	#endif
	#ifdef DOUBLE_SIDED
		normal = normal * faceDirection;
	#endif
	normal = normalize( normalMatrix * normal );
#elif defined( USE_NORMALMAP_TANGENTSPACE )
	vec3 mapN = texture2D( normalMap, vNormalMapUv ).xyz * 2.0 - 1.0;
	#if defined( USE_PACKED_NORMALMAP )
		mapN = vec3( mapN.xy, sqrt( saturate( 1.0 - dot( mapN.xy, mapN.xy ) ) ) );
	#endif
	mapN.xy *= normalScale;
	normal = normalize( tbn * mapN );
#elif defined( USE_BUMPMAP )
	normal = perturbNormalArb( - vViewPosition, normal, dHdxy_fwd(), faceDirection );
#endif`,eT=`#ifndef FLAT_SHADED
	varying vec3 vNormal;
	#ifdef USE_TANGENT
		varying vec3 vTangent;
		varying vec3 vBitangent;
	#endif
#endif`,nT=`#ifndef FLAT_SHADED
	varying vec3 vNormal;
	#ifdef USE_TANGENT
		varying vec3 vTangent;
		varying vec3 vBitangent;
	#endif
#endif`,iT=`#ifndef FLAT_SHADED
	vNormal = normalize( transformedNormal );
	#ifdef USE_TANGENT
		vTangent = normalize( transformedTangent );
		vBitangent = normalize( cross( vNormal, vTangent ) * tangent.w );
		#ifdef FLIP_SIDED
			vBitangent = - vBitangent;
		#endif
	#endif
#endif`,sT=`#ifdef USE_NORMALMAP
	uniform sampler2D normalMap;
	uniform vec2 normalScale;
#endif
#ifdef USE_NORMALMAP_OBJECTSPACE
	uniform mat3 normalMatrix;
#endif
#if ! defined ( USE_TANGENT ) && ( defined ( USE_NORMALMAP_TANGENTSPACE ) || defined ( USE_CLEARCOAT_NORMALMAP ) || defined( USE_ANISOTROPY ) )
	mat3 getTangentFrame( vec3 eye_pos, vec3 surf_norm, vec2 uv ) {
		vec3 q0 = dFdx( eye_pos.xyz );
		vec3 q1 = dFdy( eye_pos.xyz );
		vec2 st0 = dFdx( uv.st );
		vec2 st1 = dFdy( uv.st );
		vec3 N = surf_norm;
		vec3 q1perp = cross( q1, N );
		vec3 q0perp = cross( N, q0 );
		vec3 T = q1perp * st0.x + q0perp * st1.x;
		vec3 B = q1perp * st0.y + q0perp * st1.y;
		float det = max( dot( T, T ), dot( B, B ) );
		float scale = ( det == 0.0 ) ? 0.0 : inversesqrt( det );
		return mat3( T * scale, B * scale, N );
	}
#endif`,rT=`#ifdef USE_CLEARCOAT
	vec3 clearcoatNormal = nonPerturbedNormal;
#endif`,oT=`#ifdef USE_CLEARCOAT_NORMALMAP
	vec3 clearcoatMapN = texture2D( clearcoatNormalMap, vClearcoatNormalMapUv ).xyz * 2.0 - 1.0;
	clearcoatMapN.xy *= clearcoatNormalScale;
	clearcoatNormal = normalize( tbn2 * clearcoatMapN );
#endif`,aT=`#ifdef USE_CLEARCOATMAP
	uniform sampler2D clearcoatMap;
#endif
#ifdef USE_CLEARCOAT_NORMALMAP
	uniform sampler2D clearcoatNormalMap;
	uniform vec2 clearcoatNormalScale;
#endif
#ifdef USE_CLEARCOAT_ROUGHNESSMAP
	uniform sampler2D clearcoatRoughnessMap;
#endif`,lT=`#ifdef USE_IRIDESCENCEMAP
	uniform sampler2D iridescenceMap;
#endif
#ifdef USE_IRIDESCENCE_THICKNESSMAP
	uniform sampler2D iridescenceThicknessMap;
#endif`,cT=`#ifdef OPAQUE
diffuseColor.a = 1.0;
#endif
#ifdef USE_TRANSMISSION
diffuseColor.a *= material.transmissionAlpha;
#endif
gl_FragColor = vec4( outgoingLight, diffuseColor.a );`,hT=`vec3 packNormalToRGB( const in vec3 normal ) {
	return normalize( normal ) * 0.5 + 0.5;
}
vec3 unpackRGBToNormal( const in vec3 rgb ) {
	return 2.0 * rgb.xyz - 1.0;
}
const float PackUpscale = 256. / 255.;const float UnpackDownscale = 255. / 256.;const float ShiftRight8 = 1. / 256.;
const float Inv255 = 1. / 255.;
const vec4 PackFactors = vec4( 1.0, 256.0, 256.0 * 256.0, 256.0 * 256.0 * 256.0 );
const vec2 UnpackFactors2 = vec2( UnpackDownscale, 1.0 / PackFactors.g );
const vec3 UnpackFactors3 = vec3( UnpackDownscale / PackFactors.rg, 1.0 / PackFactors.b );
const vec4 UnpackFactors4 = vec4( UnpackDownscale / PackFactors.rgb, 1.0 / PackFactors.a );
vec4 packDepthToRGBA( const in float v ) {
	if( v <= 0.0 )
		return vec4( 0., 0., 0., 0. );
	if( v >= 1.0 )
		return vec4( 1., 1., 1., 1. );
	float vuf;
	float af = modf( v * PackFactors.a, vuf );
	float bf = modf( vuf * ShiftRight8, vuf );
	float gf = modf( vuf * ShiftRight8, vuf );
	return vec4( vuf * Inv255, gf * PackUpscale, bf * PackUpscale, af );
}
vec3 packDepthToRGB( const in float v ) {
	if( v <= 0.0 )
		return vec3( 0., 0., 0. );
	if( v >= 1.0 )
		return vec3( 1., 1., 1. );
	float vuf;
	float bf = modf( v * PackFactors.b, vuf );
	float gf = modf( vuf * ShiftRight8, vuf );
	return vec3( vuf * Inv255, gf * PackUpscale, bf );
}
vec2 packDepthToRG( const in float v ) {
	if( v <= 0.0 )
		return vec2( 0., 0. );
	if( v >= 1.0 )
		return vec2( 1., 1. );
	float vuf;
	float gf = modf( v * 256., vuf );
	return vec2( vuf * Inv255, gf );
}
float unpackRGBAToDepth( const in vec4 v ) {
	return dot( v, UnpackFactors4 );
}
float unpackRGBToDepth( const in vec3 v ) {
	return dot( v, UnpackFactors3 );
}
float unpackRGToDepth( const in vec2 v ) {
	return v.r * UnpackFactors2.r + v.g * UnpackFactors2.g;
}
vec4 pack2HalfToRGBA( const in vec2 v ) {
	vec4 r = vec4( v.x, fract( v.x * 255.0 ), v.y, fract( v.y * 255.0 ) );
	return vec4( r.x - r.y / 255.0, r.y, r.z - r.w / 255.0, r.w );
}
vec2 unpackRGBATo2Half( const in vec4 v ) {
	return vec2( v.x + ( v.y / 255.0 ), v.z + ( v.w / 255.0 ) );
}
float viewZToOrthographicDepth( const in float viewZ, const in float near, const in float far ) {
	return ( viewZ + near ) / ( near - far );
}
float orthographicDepthToViewZ( const in float depth, const in float near, const in float far ) {
	#ifdef USE_REVERSED_DEPTH_BUFFER
	
		return depth * ( far - near ) - far;
	#else
		return depth * ( near - far ) - near;
	#endif
}
float viewZToPerspectiveDepth( const in float viewZ, const in float near, const in float far ) {
	return ( ( near + viewZ ) * far ) / ( ( far - near ) * viewZ );
}
float perspectiveDepthToViewZ( const in float depth, const in float near, const in float far ) {
	
	#ifdef USE_REVERSED_DEPTH_BUFFER
		return ( near * far ) / ( ( near - far ) * depth - near );
	#else
		return ( near * far ) / ( ( far - near ) * depth - far );
	#endif
}`,uT=`#ifdef PREMULTIPLIED_ALPHA
	gl_FragColor.rgb *= gl_FragColor.a;
#endif`,dT=`vec4 mvPosition = vec4( transformed, 1.0 );
#ifdef USE_BATCHING
	mvPosition = batchingMatrix * mvPosition;
#endif
#ifdef USE_INSTANCING
	mvPosition = instanceMatrix * mvPosition;
#endif
mvPosition = modelViewMatrix * mvPosition;
gl_Position = projectionMatrix * mvPosition;`,fT=`#ifdef DITHERING
	gl_FragColor.rgb = dithering( gl_FragColor.rgb );
#endif`,pT=`#ifdef DITHERING
	vec3 dithering( vec3 color ) {
		float grid_position = rand( gl_FragCoord.xy );
		vec3 dither_shift_RGB = vec3( 0.25 / 255.0, -0.25 / 255.0, 0.25 / 255.0 );
		dither_shift_RGB = mix( 2.0 * dither_shift_RGB, -2.0 * dither_shift_RGB, grid_position );
		return color + dither_shift_RGB;
	}
#endif`,mT=`float roughnessFactor = roughness;
#ifdef USE_ROUGHNESSMAP
	vec4 texelRoughness = texture2D( roughnessMap, vRoughnessMapUv );
	roughnessFactor *= texelRoughness.g;
#endif`,gT=`#ifdef USE_ROUGHNESSMAP
	uniform sampler2D roughnessMap;
#endif`,_T=`#if NUM_SPOT_LIGHT_COORDS > 0
	varying vec4 vSpotLightCoord[ NUM_SPOT_LIGHT_COORDS ];
#endif
#if NUM_SPOT_LIGHT_MAPS > 0
	uniform sampler2D spotLightMap[ NUM_SPOT_LIGHT_MAPS ];
#endif
#ifdef USE_SHADOWMAP
	#if NUM_SUN_LIGHT_SHADOWS > 0
		#define SUN_LIGHT_CASCADES 2
		#if defined( SHADOWMAP_TYPE_PCF )
			uniform sampler2DShadow sunShadowMap[ NUM_SUN_LIGHT_SHADOWS ];
		#else
			uniform sampler2D sunShadowMap[ NUM_SUN_LIGHT_SHADOWS ];
		#endif
		uniform mat4 sunShadowMatrix[ NUM_SUN_LIGHT_SHADOWS * SUN_LIGHT_CASCADES ];
		uniform vec4 sunShadowCascade[ NUM_SUN_LIGHT_SHADOWS * SUN_LIGHT_CASCADES ];
		varying vec4 vSunShadowWorldPosition;
		varying vec3 vSunShadowWorldNormal;
		struct SunLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
		};
		uniform SunLightShadow sunLightShadows[ NUM_SUN_LIGHT_SHADOWS ];
	#endif
	#if NUM_DIR_LIGHT_SHADOWS > 0
		#if defined( SHADOWMAP_TYPE_PCF )
			uniform sampler2DShadow directionalShadowMap[ NUM_DIR_LIGHT_SHADOWS ];
		#else
			uniform sampler2D directionalShadowMap[ NUM_DIR_LIGHT_SHADOWS ];
		#endif
		varying vec4 vDirectionalShadowCoord[ NUM_DIR_LIGHT_SHADOWS ];
		struct DirectionalLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
		};
		uniform DirectionalLightShadow directionalLightShadows[ NUM_DIR_LIGHT_SHADOWS ];
	#endif
	#if NUM_SPOT_LIGHT_SHADOWS > 0
		#if defined( SHADOWMAP_TYPE_PCF )
			uniform sampler2DShadow spotShadowMap[ NUM_SPOT_LIGHT_SHADOWS ];
		#else
			uniform sampler2D spotShadowMap[ NUM_SPOT_LIGHT_SHADOWS ];
		#endif
		struct SpotLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
		};
		uniform SpotLightShadow spotLightShadows[ NUM_SPOT_LIGHT_SHADOWS ];
	#endif
	#if NUM_POINT_LIGHT_SHADOWS > 0
		#if defined( SHADOWMAP_TYPE_PCF )
			uniform samplerCubeShadow pointShadowMap[ NUM_POINT_LIGHT_SHADOWS ];
		#elif defined( SHADOWMAP_TYPE_BASIC )
			uniform samplerCube pointShadowMap[ NUM_POINT_LIGHT_SHADOWS ];
		#endif
		varying vec4 vPointShadowCoord[ NUM_POINT_LIGHT_SHADOWS ];
		struct PointLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
			float shadowCameraNear;
			float shadowCameraFar;
		};
		uniform PointLightShadow pointLightShadows[ NUM_POINT_LIGHT_SHADOWS ];
	#endif
	#if defined( SHADOWMAP_TYPE_PCF )
		float interleavedGradientNoise( vec2 position ) {
			return fract( 52.9829189 * fract( dot( position, vec2( 0.06711056, 0.00583715 ) ) ) );
		}
		vec2 vogelDiskSample( int sampleIndex, int samplesCount, float phi ) {
			const float goldenAngle = 2.399963229728653;
			float r = sqrt( ( float( sampleIndex ) + 0.5 ) / float( samplesCount ) );
			float theta = float( sampleIndex ) * goldenAngle + phi;
			return vec2( cos( theta ), sin( theta ) ) * r;
		}
	#endif
	#if defined( SHADOWMAP_TYPE_PCF )
		float getShadow( sampler2DShadow shadowMap, vec2 shadowMapSize, float shadowIntensity, float shadowBias, float shadowRadius, vec4 shadowCoord ) {
			float shadow = 1.0;
			shadowCoord.xyz /= shadowCoord.w;
			#ifdef USE_REVERSED_DEPTH_BUFFER
				shadowCoord.z -= shadowBias;
			#else
				shadowCoord.z += shadowBias;
			#endif
			bool inFrustum = shadowCoord.x >= 0.0 && shadowCoord.x <= 1.0 && shadowCoord.y >= 0.0 && shadowCoord.y <= 1.0;
			bool frustumTest = inFrustum && shadowCoord.z <= 1.0;
			if ( frustumTest ) {
				vec2 texelSize = vec2( 1.0 ) / shadowMapSize;
				vec2 radius = shadowRadius * texelSize;
				float phi = interleavedGradientNoise( gl_FragCoord.xy ) * PI2;
				shadow = (
					texture( shadowMap, vec3( shadowCoord.xy + vogelDiskSample( 0, 5, phi ) * radius, shadowCoord.z ) ) +
					texture( shadowMap, vec3( shadowCoord.xy + vogelDiskSample( 1, 5, phi ) * radius, shadowCoord.z ) ) +
					texture( shadowMap, vec3( shadowCoord.xy + vogelDiskSample( 2, 5, phi ) * radius, shadowCoord.z ) ) +
					texture( shadowMap, vec3( shadowCoord.xy + vogelDiskSample( 3, 5, phi ) * radius, shadowCoord.z ) ) +
					texture( shadowMap, vec3( shadowCoord.xy + vogelDiskSample( 4, 5, phi ) * radius, shadowCoord.z ) )
				) * 0.2;
			}
			return mix( 1.0, shadow, shadowIntensity );
		}
	#elif defined( SHADOWMAP_TYPE_VSM )
		float getShadow( sampler2D shadowMap, vec2 shadowMapSize, float shadowIntensity, float shadowBias, float shadowRadius, vec4 shadowCoord ) {
			float shadow = 1.0;
			shadowCoord.xyz /= shadowCoord.w;
			#ifdef USE_REVERSED_DEPTH_BUFFER
				shadowCoord.z -= shadowBias;
			#else
				shadowCoord.z += shadowBias;
			#endif
			bool inFrustum = shadowCoord.x >= 0.0 && shadowCoord.x <= 1.0 && shadowCoord.y >= 0.0 && shadowCoord.y <= 1.0;
			bool frustumTest = inFrustum && shadowCoord.z <= 1.0;
			if ( frustumTest ) {
				vec2 distribution = texture2D( shadowMap, shadowCoord.xy ).rg;
				float mean = distribution.x;
				float variance = distribution.y * distribution.y;
				#ifdef USE_REVERSED_DEPTH_BUFFER
					float hard_shadow = step( mean, shadowCoord.z );
				#else
					float hard_shadow = step( shadowCoord.z, mean );
				#endif
				
				if ( hard_shadow == 1.0 ) {
					shadow = 1.0;
				} else {
					variance = max( variance, 0.0000001 );
					float d = shadowCoord.z - mean;
					float p_max = variance / ( variance + d * d );
					p_max = clamp( ( p_max - 0.3 ) / 0.65, 0.0, 1.0 );
					shadow = max( hard_shadow, p_max );
				}
			}
			return mix( 1.0, shadow, shadowIntensity );
		}
	#else
		float getShadow( sampler2D shadowMap, vec2 shadowMapSize, float shadowIntensity, float shadowBias, float shadowRadius, vec4 shadowCoord ) {
			float shadow = 1.0;
			shadowCoord.xyz /= shadowCoord.w;
			#ifdef USE_REVERSED_DEPTH_BUFFER
				shadowCoord.z -= shadowBias;
			#else
				shadowCoord.z += shadowBias;
			#endif
			bool inFrustum = shadowCoord.x >= 0.0 && shadowCoord.x <= 1.0 && shadowCoord.y >= 0.0 && shadowCoord.y <= 1.0;
			bool frustumTest = inFrustum && shadowCoord.z <= 1.0;
			if ( frustumTest ) {
				float depth = texture2D( shadowMap, shadowCoord.xy ).r;
				#ifdef USE_REVERSED_DEPTH_BUFFER
					shadow = step( depth, shadowCoord.z );
				#else
					shadow = step( shadowCoord.z, depth );
				#endif
			}
			return mix( 1.0, shadow, shadowIntensity );
		}
	#endif
	#if NUM_SUN_LIGHT_SHADOWS > 0
		float getSunShadow(
			#if defined( SHADOWMAP_TYPE_PCF )
				sampler2DShadow shadowMap,
			#else
				sampler2D shadowMap,
			#endif
			SunLightShadow sunLightShadow,
			int shadowIndex
		) {
			vec4 shadowWorldPosition = vec4( vSunShadowWorldPosition.xyz + vSunShadowWorldNormal * sunLightShadow.shadowNormalBias, 1.0 );
			float viewDepth = vSunShadowWorldPosition.w;
			int cascadeOffset = shadowIndex * SUN_LIGHT_CASCADES;
			float shadow = 1.0;
			for ( int i = SUN_LIGHT_CASCADES - 1; i >= 0; i -- ) {
				vec4 cascade = sunShadowCascade[ cascadeOffset + i ];
				if ( viewDepth >= cascade.x && viewDepth < cascade.y ) {
					float cascadeShadow = getShadow(
						shadowMap,
						sunLightShadow.shadowMapSize,
						sunLightShadow.shadowIntensity,
						sunLightShadow.shadowBias,
						sunLightShadow.shadowRadius,
						sunShadowMatrix[ cascadeOffset + i ] * shadowWorldPosition
					);
					shadow = mix( cascadeShadow, shadow, smoothstep( cascade.z, cascade.y, viewDepth ) );
				}
			}
			return shadow;
		}
	#endif
	#if NUM_POINT_LIGHT_SHADOWS > 0
	#if defined( SHADOWMAP_TYPE_PCF )
	float getPointShadow( samplerCubeShadow shadowMap, vec2 shadowMapSize, float shadowIntensity, float shadowBias, float shadowRadius, vec4 shadowCoord, float shadowCameraNear, float shadowCameraFar ) {
		float shadow = 1.0;
		vec3 lightToPosition = shadowCoord.xyz;
		vec3 bd3D = normalize( lightToPosition );
		vec3 absVec = abs( lightToPosition );
		float viewSpaceZ = max( max( absVec.x, absVec.y ), absVec.z );
		if ( viewSpaceZ - shadowCameraFar <= 0.0 && viewSpaceZ - shadowCameraNear >= 0.0 ) {
			float lightDistance = length( lightToPosition );
			float depthRange = shadowCameraFar - shadowCameraNear;
			#ifdef USE_REVERSED_DEPTH_BUFFER
				float depthA = - shadowCameraNear / depthRange - shadowBias;
				float depthB = shadowCameraNear * shadowCameraFar / ( depthRange * lightDistance );
			#else
				float depthA = shadowCameraFar / depthRange + shadowBias;
				float depthB = - shadowCameraNear * shadowCameraFar / ( depthRange * lightDistance );
			#endif
			float texelSize = shadowRadius / shadowMapSize.x;
			vec3 absDir = abs( bd3D );
			vec3 tangent = absDir.x > absDir.z ? vec3( 0.0, 1.0, 0.0 ) : vec3( 1.0, 0.0, 0.0 );
			tangent = normalize( cross( bd3D, tangent ) );
			vec3 bitangent = cross( bd3D, tangent );
			float phi = interleavedGradientNoise( gl_FragCoord.xy ) * PI2;
			shadow = 0.0;
			for ( int i = 0; i < 5; i ++ ) {
				vec2 offset = vogelDiskSample( i, 5, phi );
				vec3 direction = bd3D + ( tangent * offset.x + bitangent * offset.y ) * texelSize;
				vec3 absDirection = abs( direction );
				float dp = depthA + depthB / max( max( absDirection.x, absDirection.y ), absDirection.z );
				shadow += texture( shadowMap, vec4( direction, dp ) );
			}
			shadow *= 0.2;
		}
		return mix( 1.0, shadow, shadowIntensity );
	}
	#elif defined( SHADOWMAP_TYPE_BASIC )
	float getPointShadow( samplerCube shadowMap, vec2 shadowMapSize, float shadowIntensity, float shadowBias, float shadowRadius, vec4 shadowCoord, float shadowCameraNear, float shadowCameraFar ) {
		float shadow = 1.0;
		vec3 lightToPosition = shadowCoord.xyz;
		vec3 absVec = abs( lightToPosition );
		float viewSpaceZ = max( max( absVec.x, absVec.y ), absVec.z );
		if ( viewSpaceZ - shadowCameraFar <= 0.0 && viewSpaceZ - shadowCameraNear >= 0.0 ) {
			float dp = ( shadowCameraFar * ( viewSpaceZ - shadowCameraNear ) ) / ( viewSpaceZ * ( shadowCameraFar - shadowCameraNear ) );
			dp += shadowBias;
			vec3 bd3D = normalize( lightToPosition );
			float depth = textureCube( shadowMap, bd3D ).r;
			#ifdef USE_REVERSED_DEPTH_BUFFER
				depth = 1.0 - depth;
			#endif
			shadow = step( dp, depth );
		}
		return mix( 1.0, shadow, shadowIntensity );
	}
	#endif
	#endif
#endif`,yT=`#if NUM_SPOT_LIGHT_COORDS > 0
	uniform mat4 spotLightMatrix[ NUM_SPOT_LIGHT_COORDS ];
	varying vec4 vSpotLightCoord[ NUM_SPOT_LIGHT_COORDS ];
#endif
#ifdef USE_SHADOWMAP
	#if NUM_SUN_LIGHT_SHADOWS > 0
		varying vec4 vSunShadowWorldPosition;
		varying vec3 vSunShadowWorldNormal;
	#endif
	#if NUM_DIR_LIGHT_SHADOWS > 0
		uniform mat4 directionalShadowMatrix[ NUM_DIR_LIGHT_SHADOWS ];
		varying vec4 vDirectionalShadowCoord[ NUM_DIR_LIGHT_SHADOWS ];
		struct DirectionalLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
		};
		uniform DirectionalLightShadow directionalLightShadows[ NUM_DIR_LIGHT_SHADOWS ];
	#endif
	#if NUM_SPOT_LIGHT_SHADOWS > 0
		struct SpotLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
		};
		uniform SpotLightShadow spotLightShadows[ NUM_SPOT_LIGHT_SHADOWS ];
	#endif
	#if NUM_POINT_LIGHT_SHADOWS > 0
		uniform mat4 pointShadowMatrix[ NUM_POINT_LIGHT_SHADOWS ];
		varying vec4 vPointShadowCoord[ NUM_POINT_LIGHT_SHADOWS ];
		struct PointLightShadow {
			float shadowIntensity;
			float shadowBias;
			float shadowNormalBias;
			float shadowRadius;
			vec2 shadowMapSize;
			float shadowCameraNear;
			float shadowCameraFar;
		};
		uniform PointLightShadow pointLightShadows[ NUM_POINT_LIGHT_SHADOWS ];
	#endif
#endif`,xT=`#if ( defined( USE_SHADOWMAP ) && ( NUM_DIR_LIGHT_SHADOWS > 0 || NUM_SUN_LIGHT_SHADOWS > 0 || NUM_POINT_LIGHT_SHADOWS > 0 ) ) || ( NUM_SPOT_LIGHT_COORDS > 0 )
	#ifdef HAS_NORMAL
		vec3 shadowWorldNormal = transformNormalByInverseViewMatrix( transformedNormal, viewMatrix );
	#else
		vec3 shadowWorldNormal = vec3( 0.0 );
	#endif
	vec4 shadowWorldPosition;
#endif
#if defined( USE_SHADOWMAP )
	#if NUM_SUN_LIGHT_SHADOWS > 0
		vSunShadowWorldPosition = vec4( worldPosition.xyz, - mvPosition.z );
		vSunShadowWorldNormal = shadowWorldNormal;
	#endif
	#if NUM_DIR_LIGHT_SHADOWS > 0
		#pragma unroll_loop_start
		for ( int i = 0; i < NUM_DIR_LIGHT_SHADOWS; i ++ ) {
			shadowWorldPosition = worldPosition + vec4( shadowWorldNormal * directionalLightShadows[ i ].shadowNormalBias, 0 );
			vDirectionalShadowCoord[ i ] = directionalShadowMatrix[ i ] * shadowWorldPosition;
		}
		#pragma unroll_loop_end
	#endif
	#if NUM_POINT_LIGHT_SHADOWS > 0
		#pragma unroll_loop_start
		for ( int i = 0; i < NUM_POINT_LIGHT_SHADOWS; i ++ ) {
			shadowWorldPosition = worldPosition + vec4( shadowWorldNormal * pointLightShadows[ i ].shadowNormalBias, 0 );
			vPointShadowCoord[ i ] = pointShadowMatrix[ i ] * shadowWorldPosition;
		}
		#pragma unroll_loop_end
	#endif
#endif
#if NUM_SPOT_LIGHT_COORDS > 0
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_SPOT_LIGHT_COORDS; i ++ ) {
		shadowWorldPosition = worldPosition;
		#if ( defined( USE_SHADOWMAP ) && UNROLLED_LOOP_INDEX < NUM_SPOT_LIGHT_SHADOWS )
			shadowWorldPosition.xyz += shadowWorldNormal * spotLightShadows[ i ].shadowNormalBias;
		#endif
		vSpotLightCoord[ i ] = spotLightMatrix[ i ] * shadowWorldPosition;
	}
	#pragma unroll_loop_end
#endif`,vT=`float getShadowMask() {
	float shadow = 1.0;
	#ifdef USE_SHADOWMAP
	#if NUM_SUN_LIGHT_SHADOWS > 0
	SunLightShadow sunLight;
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_SUN_LIGHT_SHADOWS; i ++ ) {
		sunLight = sunLightShadows[ i ];
		shadow *= receiveShadow ? getSunShadow( sunShadowMap[ i ], sunLight, UNROLLED_LOOP_INDEX ) : 1.0;
	}
	#pragma unroll_loop_end
	#endif
	#if NUM_DIR_LIGHT_SHADOWS > 0
	DirectionalLightShadow directionalLight;
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_DIR_LIGHT_SHADOWS; i ++ ) {
		directionalLight = directionalLightShadows[ i ];
		shadow *= receiveShadow ? getShadow( directionalShadowMap[ i ], directionalLight.shadowMapSize, directionalLight.shadowIntensity, directionalLight.shadowBias, directionalLight.shadowRadius, vDirectionalShadowCoord[ i ] ) : 1.0;
	}
	#pragma unroll_loop_end
	#endif
	#if NUM_SPOT_LIGHT_SHADOWS > 0
	SpotLightShadow spotLight;
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_SPOT_LIGHT_SHADOWS; i ++ ) {
		spotLight = spotLightShadows[ i ];
		shadow *= receiveShadow ? getShadow( spotShadowMap[ i ], spotLight.shadowMapSize, spotLight.shadowIntensity, spotLight.shadowBias, spotLight.shadowRadius, vSpotLightCoord[ i ] ) : 1.0;
	}
	#pragma unroll_loop_end
	#endif
	#if NUM_POINT_LIGHT_SHADOWS > 0 && ( defined( SHADOWMAP_TYPE_PCF ) || defined( SHADOWMAP_TYPE_BASIC ) )
	PointLightShadow pointLight;
	#pragma unroll_loop_start
	for ( int i = 0; i < NUM_POINT_LIGHT_SHADOWS; i ++ ) {
		pointLight = pointLightShadows[ i ];
		shadow *= receiveShadow ? getPointShadow( pointShadowMap[ i ], pointLight.shadowMapSize, pointLight.shadowIntensity, pointLight.shadowBias, pointLight.shadowRadius, vPointShadowCoord[ i ], pointLight.shadowCameraNear, pointLight.shadowCameraFar ) : 1.0;
	}
	#pragma unroll_loop_end
	#endif
	#endif
	return shadow;
}`,bT=`#ifdef USE_SKINNING
	mat4 boneMatX = getBoneMatrix( skinIndex.x );
	mat4 boneMatY = getBoneMatrix( skinIndex.y );
	mat4 boneMatZ = getBoneMatrix( skinIndex.z );
	mat4 boneMatW = getBoneMatrix( skinIndex.w );
#endif`,ST=`#ifdef USE_SKINNING
	uniform mat4 bindMatrix;
	uniform mat4 bindMatrixInverse;
	uniform highp sampler2D boneTexture;
	mat4 getBoneMatrix( const in float i ) {
		int size = textureSize( boneTexture, 0 ).x;
		int j = int( i ) * 4;
		int x = j % size;
		int y = j / size;
		vec4 v1 = texelFetch( boneTexture, ivec2( x, y ), 0 );
		vec4 v2 = texelFetch( boneTexture, ivec2( x + 1, y ), 0 );
		vec4 v3 = texelFetch( boneTexture, ivec2( x + 2, y ), 0 );
		vec4 v4 = texelFetch( boneTexture, ivec2( x + 3, y ), 0 );
		return mat4( v1, v2, v3, v4 );
	}
#endif`,MT=`#ifdef USE_SKINNING
	vec4 skinVertex = bindMatrix * vec4( transformed, 1.0 );
	vec4 skinned = vec4( 0.0 );
	skinned += boneMatX * skinVertex * skinWeight.x;
	skinned += boneMatY * skinVertex * skinWeight.y;
	skinned += boneMatZ * skinVertex * skinWeight.z;
	skinned += boneMatW * skinVertex * skinWeight.w;
	transformed = ( bindMatrixInverse * skinned ).xyz;
#endif`,wT=`#ifdef USE_SKINNING
	mat4 skinMatrix = mat4( 0.0 );
	skinMatrix += skinWeight.x * boneMatX;
	skinMatrix += skinWeight.y * boneMatY;
	skinMatrix += skinWeight.z * boneMatZ;
	skinMatrix += skinWeight.w * boneMatW;
	skinMatrix = bindMatrixInverse * skinMatrix * bindMatrix;
	objectNormal = vec4( skinMatrix * vec4( objectNormal, 0.0 ) ).xyz;
	#ifdef USE_TANGENT
		objectTangent = vec4( skinMatrix * vec4( objectTangent, 0.0 ) ).xyz;
	#endif
#endif`,TT=`float specularStrength;
#ifdef USE_SPECULARMAP
	vec4 texelSpecular = texture2D( specularMap, vSpecularMapUv );
	specularStrength = texelSpecular.r;
#else
	specularStrength = 1.0;
#endif`,ET=`#ifdef USE_SPECULARMAP
	uniform sampler2D specularMap;
#endif`,AT=`#if defined( TONE_MAPPING )
	gl_FragColor.rgb = toneMapping( gl_FragColor.rgb );
#endif`,CT=`#ifndef saturate
#define saturate( a ) clamp( a, 0.0, 1.0 )
#endif
uniform float toneMappingExposure;
vec3 LinearToneMapping( vec3 color ) {
	return saturate( toneMappingExposure * color );
}
vec3 ReinhardToneMapping( vec3 color ) {
	color *= toneMappingExposure;
	return saturate( color / ( vec3( 1.0 ) + color ) );
}
vec3 CineonToneMapping( vec3 color ) {
	color *= toneMappingExposure;
	color = max( vec3( 0.0 ), color - 0.004 );
	return pow( ( color * ( 6.2 * color + 0.5 ) ) / ( color * ( 6.2 * color + 1.7 ) + 0.06 ), vec3( 2.2 ) );
}
vec3 RRTAndODTFit( vec3 v ) {
	vec3 a = v * ( v + 0.0245786 ) - 0.000090537;
	vec3 b = v * ( 0.983729 * v + 0.4329510 ) + 0.238081;
	return a / b;
}
vec3 ACESFilmicToneMapping( vec3 color ) {
	const mat3 ACESInputMat = mat3(
		vec3( 0.59719, 0.07600, 0.02840 ),		vec3( 0.35458, 0.90834, 0.13383 ),
		vec3( 0.04823, 0.01566, 0.83777 )
	);
	const mat3 ACESOutputMat = mat3(
		vec3(  1.60475, -0.10208, -0.00327 ),		vec3( -0.53108,  1.10813, -0.07276 ),
		vec3( -0.07367, -0.00605,  1.07602 )
	);
	color *= toneMappingExposure / 0.6;
	color = ACESInputMat * color;
	color = RRTAndODTFit( color );
	color = ACESOutputMat * color;
	return saturate( color );
}
const mat3 LINEAR_REC2020_TO_LINEAR_SRGB = mat3(
	vec3( 1.6605, - 0.1246, - 0.0182 ),
	vec3( - 0.5876, 1.1329, - 0.1006 ),
	vec3( - 0.0728, - 0.0083, 1.1187 )
);
const mat3 LINEAR_SRGB_TO_LINEAR_REC2020 = mat3(
	vec3( 0.6274, 0.0691, 0.0164 ),
	vec3( 0.3293, 0.9195, 0.0880 ),
	vec3( 0.0433, 0.0113, 0.8956 )
);
vec3 agxDefaultContrastApprox( vec3 x ) {
	vec3 x2 = x * x;
	vec3 x4 = x2 * x2;
	return + 15.5 * x4 * x2
		- 40.14 * x4 * x
		+ 31.96 * x4
		- 6.868 * x2 * x
		+ 0.4298 * x2
		+ 0.1191 * x
		- 0.00232;
}
vec3 AgXToneMapping( vec3 color ) {
	const mat3 AgXInsetMatrix = mat3(
		vec3( 0.856627153315983, 0.137318972929847, 0.11189821299995 ),
		vec3( 0.0951212405381588, 0.761241990602591, 0.0767994186031903 ),
		vec3( 0.0482516061458583, 0.101439036467562, 0.811302368396859 )
	);
	const mat3 AgXOutsetMatrix = mat3(
		vec3( 1.1271005818144368, - 0.1413297634984383, - 0.14132976349843826 ),
		vec3( - 0.11060664309660323, 1.157823702216272, - 0.11060664309660294 ),
		vec3( - 0.016493938717834573, - 0.016493938717834257, 1.2519364065950405 )
	);
	const float AgxMinEv = - 12.47393;	const float AgxMaxEv = 4.026069;
	color *= toneMappingExposure;
	color = LINEAR_SRGB_TO_LINEAR_REC2020 * color;
	color = AgXInsetMatrix * color;
	color = max( color, 1e-10 );	color = log2( color );
	color = ( color - AgxMinEv ) / ( AgxMaxEv - AgxMinEv );
	color = clamp( color, 0.0, 1.0 );
	color = agxDefaultContrastApprox( color );
	color = AgXOutsetMatrix * color;
	color = pow( max( vec3( 0.0 ), color ), vec3( 2.2 ) );
	color = LINEAR_REC2020_TO_LINEAR_SRGB * color;
	color = clamp( color, 0.0, 1.0 );
	return color;
}
vec3 NeutralToneMapping( vec3 color ) {
	const float StartCompression = 0.8 - 0.04;
	const float Desaturation = 0.15;
	color *= toneMappingExposure;
	float x = min( color.r, min( color.g, color.b ) );
	float offset = x < 0.08 ? x - 6.25 * x * x : 0.04;
	color -= offset;
	float peak = max( color.r, max( color.g, color.b ) );
	if ( peak < StartCompression ) return color;
	float d = 1. - StartCompression;
	float newPeak = 1. - d * d / ( peak + d - StartCompression );
	color *= newPeak / peak;
	float g = 1. - 1. / ( Desaturation * ( peak - newPeak ) + 1. );
	return mix( color, vec3( newPeak ), g );
}
vec3 CustomToneMapping( vec3 color ) { return color; }`,RT=`#ifdef USE_TRANSMISSION
	material.transmission = transmission;
	material.transmissionAlpha = 1.0;
	material.thickness = thickness;
	material.attenuationDistance = attenuationDistance;
	material.attenuationColor = attenuationColor;
	#ifdef USE_TRANSMISSIONMAP
		material.transmission *= texture2D( transmissionMap, vTransmissionMapUv ).r;
	#endif
	#ifdef USE_THICKNESSMAP
		material.thickness *= texture2D( thicknessMap, vThicknessMapUv ).g;
	#endif
	vec3 pos = vWorldPosition;
	vec3 v = normalize( cameraPosition - pos );
	vec3 n = transformNormalByInverseViewMatrix( normal, viewMatrix );
	vec4 transmitted = getIBLVolumeRefraction(
		n, v, material.roughness, material.diffuseContribution, material.specularColorBlended, material.specularF90,
		pos, modelMatrix, viewMatrix, projectionMatrix, material.dispersion, material.ior, material.thickness,
		material.attenuationColor, material.attenuationDistance );
	material.transmissionAlpha = mix( material.transmissionAlpha, transmitted.a, material.transmission );
	totalDiffuse = mix( totalDiffuse, transmitted.rgb, material.transmission );
#endif`,PT=`#ifdef USE_TRANSMISSION
	uniform float transmission;
	uniform float thickness;
	uniform float attenuationDistance;
	uniform vec3 attenuationColor;
	#ifdef USE_TRANSMISSIONMAP
		uniform sampler2D transmissionMap;
	#endif
	#ifdef USE_THICKNESSMAP
		uniform sampler2D thicknessMap;
	#endif
	uniform vec2 transmissionSamplerSize;
	uniform sampler2D transmissionSamplerMap;
	uniform mat4 modelMatrix;
	uniform mat4 projectionMatrix;
	varying vec3 vWorldPosition;
	float w0( float a ) {
		return ( 1.0 / 6.0 ) * ( a * ( a * ( - a + 3.0 ) - 3.0 ) + 1.0 );
	}
	float w1( float a ) {
		return ( 1.0 / 6.0 ) * ( a *  a * ( 3.0 * a - 6.0 ) + 4.0 );
	}
	float w2( float a ){
		return ( 1.0 / 6.0 ) * ( a * ( a * ( - 3.0 * a + 3.0 ) + 3.0 ) + 1.0 );
	}
	float w3( float a ) {
		return ( 1.0 / 6.0 ) * ( a * a * a );
	}
	float g0( float a ) {
		return w0( a ) + w1( a );
	}
	float g1( float a ) {
		return w2( a ) + w3( a );
	}
	float h0( float a ) {
		return - 1.0 + w1( a ) / ( w0( a ) + w1( a ) );
	}
	float h1( float a ) {
		return 1.0 + w3( a ) / ( w2( a ) + w3( a ) );
	}
	vec4 bicubic( sampler2D tex, vec2 uv, vec4 texelSize, float lod ) {
		uv = uv * texelSize.zw + 0.5;
		vec2 iuv = floor( uv );
		vec2 fuv = fract( uv );
		float g0x = g0( fuv.x );
		float g1x = g1( fuv.x );
		float h0x = h0( fuv.x );
		float h1x = h1( fuv.x );
		float h0y = h0( fuv.y );
		float h1y = h1( fuv.y );
		vec2 p0 = ( vec2( iuv.x + h0x, iuv.y + h0y ) - 0.5 ) * texelSize.xy;
		vec2 p1 = ( vec2( iuv.x + h1x, iuv.y + h0y ) - 0.5 ) * texelSize.xy;
		vec2 p2 = ( vec2( iuv.x + h0x, iuv.y + h1y ) - 0.5 ) * texelSize.xy;
		vec2 p3 = ( vec2( iuv.x + h1x, iuv.y + h1y ) - 0.5 ) * texelSize.xy;
		return g0( fuv.y ) * ( g0x * textureLod( tex, p0, lod ) + g1x * textureLod( tex, p1, lod ) ) +
			g1( fuv.y ) * ( g0x * textureLod( tex, p2, lod ) + g1x * textureLod( tex, p3, lod ) );
	}
	vec4 textureBicubic( sampler2D sampler, vec2 uv, float lod ) {
		vec2 fLodSize = vec2( textureSize( sampler, int( lod ) ) );
		vec2 cLodSize = vec2( textureSize( sampler, int( lod + 1.0 ) ) );
		vec2 fLodSizeInv = 1.0 / fLodSize;
		vec2 cLodSizeInv = 1.0 / cLodSize;
		vec4 fSample = bicubic( sampler, uv, vec4( fLodSizeInv, fLodSize ), floor( lod ) );
		vec4 cSample = bicubic( sampler, uv, vec4( cLodSizeInv, cLodSize ), ceil( lod ) );
		return mix( fSample, cSample, fract( lod ) );
	}
	vec3 getVolumeTransmissionRay( const in vec3 n, const in vec3 v, const in float thickness, const in float ior, const in mat4 modelMatrix ) {
		vec3 refractionVector = refract( - v, normalize( n ), 1.0 / ior );
		vec3 modelScale;
		modelScale.x = length( vec3( modelMatrix[ 0 ].xyz ) );
		modelScale.y = length( vec3( modelMatrix[ 1 ].xyz ) );
		modelScale.z = length( vec3( modelMatrix[ 2 ].xyz ) );
		return normalize( refractionVector ) * thickness * modelScale;
	}
	float applyIorToRoughness( const in float roughness, const in float ior ) {
		return roughness * clamp( ior * 2.0 - 2.0, 0.0, 1.0 );
	}
	vec4 getTransmissionSample( const in vec2 fragCoord, const in float roughness, const in float ior ) {
		float lod = log2( transmissionSamplerSize.x ) * applyIorToRoughness( roughness, ior );
		return textureBicubic( transmissionSamplerMap, fragCoord.xy, lod );
	}
	vec3 volumeAttenuation( const in float transmissionDistance, const in vec3 attenuationColor, const in float attenuationDistance ) {
		if ( isinf( attenuationDistance ) ) {
			return vec3( 1.0 );
		} else {
			vec3 attenuationCoefficient = -log( attenuationColor ) / attenuationDistance;
			vec3 transmittance = exp( - attenuationCoefficient * transmissionDistance );			return transmittance;
		}
	}
	vec4 getIBLVolumeRefraction( const in vec3 n, const in vec3 v, const in float roughness, const in vec3 diffuseColor,
		const in vec3 specularColor, const in float specularF90, const in vec3 position, const in mat4 modelMatrix,
		const in mat4 viewMatrix, const in mat4 projMatrix, const in float dispersion, const in float ior, const in float thickness,
		const in vec3 attenuationColor, const in float attenuationDistance ) {
		vec4 transmittedLight;
		vec3 transmittance;
		#ifdef USE_DISPERSION
			float halfSpread = ( ior - 1.0 ) * 0.025 * dispersion;
			vec3 iors = vec3( ior - halfSpread, ior, ior + halfSpread );
			for ( int i = 0; i < 3; i ++ ) {
				vec3 transmissionRay = getVolumeTransmissionRay( n, v, thickness, iors[ i ], modelMatrix );
				vec3 refractedRayExit = position + transmissionRay;
				vec4 ndcPos = projMatrix * viewMatrix * vec4( refractedRayExit, 1.0 );
				vec2 refractionCoords = ndcPos.xy / ndcPos.w;
				refractionCoords += 1.0;
				refractionCoords /= 2.0;
				vec4 transmissionSample = getTransmissionSample( refractionCoords, roughness, iors[ i ] );
				transmittedLight[ i ] = transmissionSample[ i ];
				transmittedLight.a += transmissionSample.a;
				transmittance[ i ] = diffuseColor[ i ] * volumeAttenuation( length( transmissionRay ), attenuationColor, attenuationDistance )[ i ];
			}
			transmittedLight.a /= 3.0;
		#else
			vec3 transmissionRay = getVolumeTransmissionRay( n, v, thickness, ior, modelMatrix );
			vec3 refractedRayExit = position + transmissionRay;
			vec4 ndcPos = projMatrix * viewMatrix * vec4( refractedRayExit, 1.0 );
			vec2 refractionCoords = ndcPos.xy / ndcPos.w;
			refractionCoords += 1.0;
			refractionCoords /= 2.0;
			transmittedLight = getTransmissionSample( refractionCoords, roughness, ior );
			transmittance = diffuseColor * volumeAttenuation( length( transmissionRay ), attenuationColor, attenuationDistance );
		#endif
		vec3 attenuatedColor = transmittance * transmittedLight.rgb;
		vec3 F = EnvironmentBRDF( n, v, specularColor, specularF90, roughness );
		float transmittanceFactor = ( transmittance.r + transmittance.g + transmittance.b ) / 3.0;
		return vec4( ( 1.0 - F ) * attenuatedColor, 1.0 - ( 1.0 - transmittedLight.a ) * transmittanceFactor );
	}
#endif`,IT=`#if defined( USE_UV ) || defined( USE_ANISOTROPY )
	varying vec2 vUv;
#endif
#ifdef USE_MAP
	varying vec2 vMapUv;
#endif
#ifdef USE_ALPHAMAP
	varying vec2 vAlphaMapUv;
#endif
#ifdef USE_LIGHTMAP
	varying vec2 vLightMapUv;
#endif
#ifdef USE_AOMAP
	varying vec2 vAoMapUv;
#endif
#ifdef USE_BUMPMAP
	varying vec2 vBumpMapUv;
#endif
#ifdef USE_NORMALMAP
	varying vec2 vNormalMapUv;
#endif
#ifdef USE_EMISSIVEMAP
	varying vec2 vEmissiveMapUv;
#endif
#ifdef USE_METALNESSMAP
	varying vec2 vMetalnessMapUv;
#endif
#ifdef USE_ROUGHNESSMAP
	varying vec2 vRoughnessMapUv;
#endif
#ifdef USE_DIFFUSE_ROUGHNESSMAP
	varying vec2 vDiffuseRoughnessMapUv;
#endif
#ifdef USE_ANISOTROPYMAP
	varying vec2 vAnisotropyMapUv;
#endif
#ifdef USE_CLEARCOATMAP
	varying vec2 vClearcoatMapUv;
#endif
#ifdef USE_CLEARCOAT_NORMALMAP
	varying vec2 vClearcoatNormalMapUv;
#endif
#ifdef USE_CLEARCOAT_ROUGHNESSMAP
	varying vec2 vClearcoatRoughnessMapUv;
#endif
#ifdef USE_IRIDESCENCEMAP
	varying vec2 vIridescenceMapUv;
#endif
#ifdef USE_IRIDESCENCE_THICKNESSMAP
	varying vec2 vIridescenceThicknessMapUv;
#endif
#ifdef USE_SHEEN_COLORMAP
	varying vec2 vSheenColorMapUv;
#endif
#ifdef USE_SHEEN_ROUGHNESSMAP
	varying vec2 vSheenRoughnessMapUv;
#endif
#ifdef USE_SPECULARMAP
	varying vec2 vSpecularMapUv;
#endif
#ifdef USE_SPECULAR_COLORMAP
	varying vec2 vSpecularColorMapUv;
#endif
#ifdef USE_SPECULAR_INTENSITYMAP
	varying vec2 vSpecularIntensityMapUv;
#endif
#ifdef USE_TRANSMISSIONMAP
	uniform mat3 transmissionMapTransform;
	varying vec2 vTransmissionMapUv;
#endif
#ifdef USE_THICKNESSMAP
	uniform mat3 thicknessMapTransform;
	varying vec2 vThicknessMapUv;
#endif`,LT=`#if defined( USE_UV ) || defined( USE_ANISOTROPY )
	varying vec2 vUv;
#endif
#ifdef USE_MAP
	uniform mat3 mapTransform;
	varying vec2 vMapUv;
#endif
#ifdef USE_ALPHAMAP
	uniform mat3 alphaMapTransform;
	varying vec2 vAlphaMapUv;
#endif
#ifdef USE_LIGHTMAP
	uniform mat3 lightMapTransform;
	varying vec2 vLightMapUv;
#endif
#ifdef USE_AOMAP
	uniform mat3 aoMapTransform;
	varying vec2 vAoMapUv;
#endif
#ifdef USE_BUMPMAP
	uniform mat3 bumpMapTransform;
	varying vec2 vBumpMapUv;
#endif
#ifdef USE_NORMALMAP
	uniform mat3 normalMapTransform;
	varying vec2 vNormalMapUv;
#endif
#ifdef USE_DISPLACEMENTMAP
	uniform mat3 displacementMapTransform;
	varying vec2 vDisplacementMapUv;
#endif
#ifdef USE_EMISSIVEMAP
	uniform mat3 emissiveMapTransform;
	varying vec2 vEmissiveMapUv;
#endif
#ifdef USE_METALNESSMAP
	uniform mat3 metalnessMapTransform;
	varying vec2 vMetalnessMapUv;
#endif
#ifdef USE_ROUGHNESSMAP
	uniform mat3 roughnessMapTransform;
	varying vec2 vRoughnessMapUv;
#endif
#ifdef USE_DIFFUSE_ROUGHNESSMAP
	uniform mat3 diffuseRoughnessMapTransform;
	varying vec2 vDiffuseRoughnessMapUv;
#endif
#ifdef USE_ANISOTROPYMAP
	uniform mat3 anisotropyMapTransform;
	varying vec2 vAnisotropyMapUv;
#endif
#ifdef USE_CLEARCOATMAP
	uniform mat3 clearcoatMapTransform;
	varying vec2 vClearcoatMapUv;
#endif
#ifdef USE_CLEARCOAT_NORMALMAP
	uniform mat3 clearcoatNormalMapTransform;
	varying vec2 vClearcoatNormalMapUv;
#endif
#ifdef USE_CLEARCOAT_ROUGHNESSMAP
	uniform mat3 clearcoatRoughnessMapTransform;
	varying vec2 vClearcoatRoughnessMapUv;
#endif
#ifdef USE_SHEEN_COLORMAP
	uniform mat3 sheenColorMapTransform;
	varying vec2 vSheenColorMapUv;
#endif
#ifdef USE_SHEEN_ROUGHNESSMAP
	uniform mat3 sheenRoughnessMapTransform;
	varying vec2 vSheenRoughnessMapUv;
#endif
#ifdef USE_IRIDESCENCEMAP
	uniform mat3 iridescenceMapTransform;
	varying vec2 vIridescenceMapUv;
#endif
#ifdef USE_IRIDESCENCE_THICKNESSMAP
	uniform mat3 iridescenceThicknessMapTransform;
	varying vec2 vIridescenceThicknessMapUv;
#endif
#ifdef USE_SPECULARMAP
	uniform mat3 specularMapTransform;
	varying vec2 vSpecularMapUv;
#endif
#ifdef USE_SPECULAR_COLORMAP
	uniform mat3 specularColorMapTransform;
	varying vec2 vSpecularColorMapUv;
#endif
#ifdef USE_SPECULAR_INTENSITYMAP
	uniform mat3 specularIntensityMapTransform;
	varying vec2 vSpecularIntensityMapUv;
#endif
#ifdef USE_TRANSMISSIONMAP
	uniform mat3 transmissionMapTransform;
	varying vec2 vTransmissionMapUv;
#endif
#ifdef USE_THICKNESSMAP
	uniform mat3 thicknessMapTransform;
	varying vec2 vThicknessMapUv;
#endif`,DT=`#if defined( USE_UV ) || defined( USE_ANISOTROPY )
	vUv = vec3( uv, 1 ).xy;
#endif
#ifdef USE_MAP
	vMapUv = ( mapTransform * vec3( MAP_UV, 1 ) ).xy;
#endif
#ifdef USE_ALPHAMAP
	vAlphaMapUv = ( alphaMapTransform * vec3( ALPHAMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_LIGHTMAP
	vLightMapUv = ( lightMapTransform * vec3( LIGHTMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_AOMAP
	vAoMapUv = ( aoMapTransform * vec3( AOMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_BUMPMAP
	vBumpMapUv = ( bumpMapTransform * vec3( BUMPMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_NORMALMAP
	vNormalMapUv = ( normalMapTransform * vec3( NORMALMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_DISPLACEMENTMAP
	vDisplacementMapUv = ( displacementMapTransform * vec3( DISPLACEMENTMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_EMISSIVEMAP
	vEmissiveMapUv = ( emissiveMapTransform * vec3( EMISSIVEMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_METALNESSMAP
	vMetalnessMapUv = ( metalnessMapTransform * vec3( METALNESSMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_ROUGHNESSMAP
	vRoughnessMapUv = ( roughnessMapTransform * vec3( ROUGHNESSMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_DIFFUSE_ROUGHNESSMAP
	vDiffuseRoughnessMapUv = ( diffuseRoughnessMapTransform * vec3( DIFFUSE_ROUGHNESSMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_ANISOTROPYMAP
	vAnisotropyMapUv = ( anisotropyMapTransform * vec3( ANISOTROPYMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_CLEARCOATMAP
	vClearcoatMapUv = ( clearcoatMapTransform * vec3( CLEARCOATMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_CLEARCOAT_NORMALMAP
	vClearcoatNormalMapUv = ( clearcoatNormalMapTransform * vec3( CLEARCOAT_NORMALMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_CLEARCOAT_ROUGHNESSMAP
	vClearcoatRoughnessMapUv = ( clearcoatRoughnessMapTransform * vec3( CLEARCOAT_ROUGHNESSMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_IRIDESCENCEMAP
	vIridescenceMapUv = ( iridescenceMapTransform * vec3( IRIDESCENCEMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_IRIDESCENCE_THICKNESSMAP
	vIridescenceThicknessMapUv = ( iridescenceThicknessMapTransform * vec3( IRIDESCENCE_THICKNESSMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_SHEEN_COLORMAP
	vSheenColorMapUv = ( sheenColorMapTransform * vec3( SHEEN_COLORMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_SHEEN_ROUGHNESSMAP
	vSheenRoughnessMapUv = ( sheenRoughnessMapTransform * vec3( SHEEN_ROUGHNESSMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_SPECULARMAP
	vSpecularMapUv = ( specularMapTransform * vec3( SPECULARMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_SPECULAR_COLORMAP
	vSpecularColorMapUv = ( specularColorMapTransform * vec3( SPECULAR_COLORMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_SPECULAR_INTENSITYMAP
	vSpecularIntensityMapUv = ( specularIntensityMapTransform * vec3( SPECULAR_INTENSITYMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_TRANSMISSIONMAP
	vTransmissionMapUv = ( transmissionMapTransform * vec3( TRANSMISSIONMAP_UV, 1 ) ).xy;
#endif
#ifdef USE_THICKNESSMAP
	vThicknessMapUv = ( thicknessMapTransform * vec3( THICKNESSMAP_UV, 1 ) ).xy;
#endif`,NT=`#if defined( USE_ENVMAP ) || defined( DISTANCE ) || defined ( USE_SHADOWMAP ) || defined ( USE_TRANSMISSION ) || NUM_SPOT_LIGHT_COORDS > 0
	vec4 worldPosition = vec4( transformed, 1.0 );
	#ifdef USE_BATCHING
		worldPosition = batchingMatrix * worldPosition;
	#endif
	#ifdef USE_INSTANCING
		worldPosition = instanceMatrix * worldPosition;
	#endif
	worldPosition = modelMatrix * worldPosition;
#endif`,UT=`varying vec2 vUv;
uniform mat3 uvTransform;
void main() {
	vUv = ( uvTransform * vec3( uv, 1 ) ).xy;
	gl_Position = vec4( position.xy, 1.0, 1.0 );
}`,kT=`uniform sampler2D t2D;
uniform float backgroundIntensity;
varying vec2 vUv;
void main() {
	vec4 texColor = texture2D( t2D, vUv );
	#ifdef DECODE_VIDEO_TEXTURE
		texColor = vec4( mix( pow( texColor.rgb * 0.9478672986 + vec3( 0.0521327014 ), vec3( 2.4 ) ), texColor.rgb * 0.0773993808, vec3( lessThanEqual( texColor.rgb, vec3( 0.04045 ) ) ) ), texColor.w );
	#endif
	texColor.rgb *= backgroundIntensity;
	gl_FragColor = texColor;
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
}`,OT=`varying vec3 vWorldDirection;
#include <common>
void main() {
	vWorldDirection = transformDirection( position, modelMatrix );
	#include <begin_vertex>
	#include <project_vertex>
	gl_Position.z = gl_Position.w;
}`,FT=`uniform float backgroundBlurriness;
uniform float backgroundIntensity;
uniform mat3 backgroundRotation;
varying vec3 vWorldDirection;
#include <envmap_common_pars_fragment>
void main() {
	#ifdef ENVMAP_TYPE_PMREM
		vec4 texColor = textureLod( envMap, backgroundRotation * vWorldDirection, roughnessToMip( backgroundBlurriness ) );
	#else
		vec4 texColor = textureCube( envMap, backgroundRotation * vWorldDirection );
	#endif
	texColor.rgb *= backgroundIntensity;
	gl_FragColor = texColor;
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
}`,BT=`varying vec3 vWorldDirection;
#include <common>
void main() {
	vWorldDirection = transformDirection( position, modelMatrix );
	#include <begin_vertex>
	#include <project_vertex>
	gl_Position.z = gl_Position.w;
}`,zT=`uniform samplerCube tCube;
uniform float tFlip;
uniform float opacity;
varying vec3 vWorldDirection;
void main() {
	vec4 texColor = textureCube( tCube, vec3( tFlip * vWorldDirection.x, vWorldDirection.yz ) );
	gl_FragColor = texColor;
	gl_FragColor.a *= opacity;
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
}`,GT=`#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
varying vec2 vHighPrecisionZW;
void main() {
	#include <uv_vertex>
	#include <batching_vertex>
	#include <skinbase_vertex>
	#include <morphinstance_vertex>
	#ifdef USE_DISPLACEMENTMAP
		#include <beginnormal_vertex>
		#include <morphnormal_vertex>
		#include <skinnormal_vertex>
	#endif
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	vHighPrecisionZW = gl_Position.zw;
}`,VT=`#if DEPTH_PACKING == 3200
	uniform float opacity;
#endif
#include <common>
#include <packing>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
varying vec2 vHighPrecisionZW;
void main() {
	vec4 diffuseColor = vec4( 1.0 );
	#include <clipping_planes_fragment>
	#if DEPTH_PACKING == 3200
		diffuseColor.a = opacity;
	#endif
	#include <map_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <logdepthbuf_fragment>
	#ifdef USE_REVERSED_DEPTH_BUFFER
		float fragCoordZ = vHighPrecisionZW[ 0 ] / vHighPrecisionZW[ 1 ];
	#else
		float fragCoordZ = 0.5 * vHighPrecisionZW[ 0 ] / vHighPrecisionZW[ 1 ] + 0.5;
	#endif
	#if DEPTH_PACKING == 3200
		gl_FragColor = vec4( vec3( 1.0 - fragCoordZ ), opacity );
	#elif DEPTH_PACKING == 3201
		gl_FragColor = packDepthToRGBA( fragCoordZ );
	#elif DEPTH_PACKING == 3202
		gl_FragColor = vec4( packDepthToRGB( fragCoordZ ), 1.0 );
	#elif DEPTH_PACKING == 3203
		gl_FragColor = vec4( packDepthToRG( fragCoordZ ), 0.0, 1.0 );
	#endif
}`,HT=`#define DISTANCE
varying vec3 vWorldPosition;
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <batching_vertex>
	#include <skinbase_vertex>
	#include <morphinstance_vertex>
	#ifdef USE_DISPLACEMENTMAP
		#include <beginnormal_vertex>
		#include <morphnormal_vertex>
		#include <skinnormal_vertex>
	#endif
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <worldpos_vertex>
	#include <clipping_planes_vertex>
	vWorldPosition = worldPosition.xyz;
}`,WT=`#define DISTANCE
uniform vec3 referencePosition;
uniform float nearDistance;
uniform float farDistance;
varying vec3 vWorldPosition;
#include <common>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( 1.0 );
	#include <clipping_planes_fragment>
	#include <map_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	float dist = length( vWorldPosition - referencePosition );
	dist = ( dist - nearDistance ) / ( farDistance - nearDistance );
	dist = saturate( dist );
	gl_FragColor = vec4( dist, 0.0, 0.0, 1.0 );
}`,XT=`varying vec3 vWorldDirection;
#include <common>
void main() {
	vWorldDirection = transformDirection( position, modelMatrix );
	#include <begin_vertex>
	#include <project_vertex>
}`,$T=`uniform sampler2D tEquirect;
varying vec3 vWorldDirection;
#include <common>
void main() {
	vec3 direction = normalize( vWorldDirection );
	vec2 sampleUV = equirectUv( direction );
	gl_FragColor = texture2D( tEquirect, sampleUV );
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
}`,qT=`uniform float scale;
attribute float lineDistance;
varying float vLineDistance;
#include <common>
#include <uv_pars_vertex>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <morphtarget_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	vLineDistance = scale * lineDistance;
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	#include <fog_vertex>
}`,YT=`uniform vec3 diffuse;
uniform float opacity;
uniform float dashSize;
uniform float totalSize;
varying float vLineDistance;
#include <common>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <fog_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	if ( mod( vLineDistance, totalSize ) > dashSize ) {
		discard;
	}
	vec3 outgoingLight = vec3( 0.0 );
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	outgoingLight = diffuseColor.rgb;
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
}`,ZT=`#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <envmap_pars_vertex>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <batching_vertex>
	#if defined ( USE_ENVMAP ) || defined ( USE_SKINNING )
		#include <beginnormal_vertex>
		#include <morphnormal_vertex>
		#include <skinbase_vertex>
		#include <skinnormal_vertex>
		#include <defaultnormal_vertex>
	#endif
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	#include <worldpos_vertex>
	#include <envmap_vertex>
	#include <fog_vertex>
}`,KT=`uniform vec3 diffuse;
uniform float opacity;
#ifndef FLAT_SHADED
	varying vec3 vNormal;
#endif
#include <common>
#include <dithering_pars_fragment>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <aomap_pars_fragment>
#include <lightmap_pars_fragment>
#include <envmap_common_pars_fragment>
#include <envmap_pars_fragment>
#include <fog_pars_fragment>
#include <specularmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <specularmap_fragment>
	ReflectedLight reflectedLight = ReflectedLight( vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ) );
	#ifdef USE_LIGHTMAP
		vec4 lightMapTexel = texture2D( lightMap, vLightMapUv );
		reflectedLight.indirectDiffuse += lightMapTexel.rgb * lightMapIntensity * RECIPROCAL_PI;
	#else
		reflectedLight.indirectDiffuse += vec3( 1.0 );
	#endif
	#include <aomap_fragment>
	reflectedLight.indirectDiffuse *= diffuseColor.rgb;
	vec3 outgoingLight = reflectedLight.indirectDiffuse;
	#include <envmap_fragment>
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
	#include <dithering_fragment>
}`,JT=`#define LAMBERT
varying vec3 vViewPosition;
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <envmap_pars_vertex>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <normal_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <shadowmap_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <normal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	vViewPosition = - mvPosition.xyz;
	#include <worldpos_vertex>
	#include <envmap_vertex>
	#include <shadowmap_vertex>
	#include <fog_vertex>
}`,jT=`#define LAMBERT
uniform vec3 diffuse;
uniform vec3 emissive;
uniform float opacity;
#include <common>
#include <dithering_pars_fragment>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <aomap_pars_fragment>
#include <lightmap_pars_fragment>
#include <emissivemap_pars_fragment>
#include <envmap_common_pars_fragment>
#include <envmap_pars_fragment>
#include <envmap_physical_pars_fragment>
#include <fog_pars_fragment>
#include <bsdfs>
#include <lights_pars_begin>
#include <normal_pars_fragment>
#include <lights_lambert_pars_fragment>
#include <shadowmap_pars_fragment>
#include <bumpmap_pars_fragment>
#include <normalmap_pars_fragment>
#include <specularmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	ReflectedLight reflectedLight = ReflectedLight( vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ) );
	vec3 totalEmissiveRadiance = emissive;
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <specularmap_fragment>
	#include <normal_fragment_begin>
	#include <normal_fragment_maps>
	#include <emissivemap_fragment>
	#include <lights_lambert_fragment>
	#include <lights_fragment_begin>
	#include <lights_fragment_maps>
	#include <lights_fragment_end>
	#include <aomap_fragment>
	vec3 outgoingLight = reflectedLight.directDiffuse + reflectedLight.indirectDiffuse + totalEmissiveRadiance;
	#include <envmap_fragment>
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
	#include <dithering_fragment>
}`,QT=`#define MATCAP
varying vec3 vViewPosition;
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <color_pars_vertex>
#include <displacementmap_pars_vertex>
#include <fog_pars_vertex>
#include <normal_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <normal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	#include <fog_vertex>
	vViewPosition = - mvPosition.xyz;
}`,t1=`#define MATCAP
uniform vec3 diffuse;
uniform float opacity;
uniform sampler2D matcap;
varying vec3 vViewPosition;
#include <common>
#include <dithering_pars_fragment>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <fog_pars_fragment>
#include <normal_pars_fragment>
#include <bumpmap_pars_fragment>
#include <normalmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <normal_fragment_begin>
	#include <normal_fragment_maps>
	vec3 viewDir = normalize( vViewPosition );
	vec3 x = normalize( vec3( viewDir.z, 0.0, - viewDir.x ) );
	vec3 y = cross( viewDir, x );
	vec2 uv = vec2( dot( x, normal ), dot( y, normal ) ) * 0.495 + 0.5;
	#ifdef USE_MATCAP
		vec4 matcapColor = texture2D( matcap, uv );
	#else
		vec4 matcapColor = vec4( vec3( mix( 0.2, 0.8, uv.y ) ), 1.0 );
	#endif
	vec3 outgoingLight = diffuseColor.rgb * matcapColor.rgb;
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
	#include <dithering_fragment>
}`,e1=`#define NORMAL
#if defined( FLAT_SHADED ) || defined( USE_BUMPMAP ) || defined( USE_NORMALMAP_TANGENTSPACE )
	varying vec3 vViewPosition;
#endif
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <normal_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphinstance_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <normal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
#if defined( FLAT_SHADED ) || defined( USE_BUMPMAP ) || defined( USE_NORMALMAP_TANGENTSPACE )
	vViewPosition = - mvPosition.xyz;
#endif
}`,n1=`#define NORMAL
uniform float opacity;
#if defined( FLAT_SHADED ) || defined( USE_BUMPMAP ) || defined( USE_NORMALMAP_TANGENTSPACE )
	varying vec3 vViewPosition;
#endif
#include <uv_pars_fragment>
#include <normal_pars_fragment>
#include <bumpmap_pars_fragment>
#include <normalmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( 0.0, 0.0, 0.0, opacity );
	#include <clipping_planes_fragment>
	#include <logdepthbuf_fragment>
	#include <normal_fragment_begin>
	#include <normal_fragment_maps>
	gl_FragColor = vec4( normalize( normal ) * 0.5 + 0.5, diffuseColor.a );
	#ifdef OPAQUE
		gl_FragColor.a = 1.0;
	#endif
}`,i1=`#define PHONG
varying vec3 vViewPosition;
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <envmap_pars_vertex>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <normal_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <shadowmap_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphcolor_vertex>
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphinstance_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <normal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	vViewPosition = - mvPosition.xyz;
	#include <worldpos_vertex>
	#include <envmap_vertex>
	#include <shadowmap_vertex>
	#include <fog_vertex>
}`,s1=`#define PHONG
uniform vec3 diffuse;
uniform vec3 emissive;
uniform vec3 specular;
uniform float shininess;
uniform float opacity;
#include <common>
#include <dithering_pars_fragment>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <aomap_pars_fragment>
#include <lightmap_pars_fragment>
#include <emissivemap_pars_fragment>
#include <envmap_common_pars_fragment>
#include <envmap_pars_fragment>
#include <envmap_physical_pars_fragment>
#include <fog_pars_fragment>
#include <bsdfs>
#include <lights_pars_begin>
#include <normal_pars_fragment>
#include <lights_phong_pars_fragment>
#include <shadowmap_pars_fragment>
#include <bumpmap_pars_fragment>
#include <normalmap_pars_fragment>
#include <specularmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	ReflectedLight reflectedLight = ReflectedLight( vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ) );
	vec3 totalEmissiveRadiance = emissive;
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <specularmap_fragment>
	#include <normal_fragment_begin>
	#include <normal_fragment_maps>
	#include <emissivemap_fragment>
	#include <lights_phong_fragment>
	#include <lights_fragment_begin>
	#include <lights_fragment_maps>
	#include <lights_fragment_end>
	#include <aomap_fragment>
	vec3 outgoingLight = reflectedLight.directDiffuse + reflectedLight.indirectDiffuse + reflectedLight.directSpecular + reflectedLight.indirectSpecular + totalEmissiveRadiance;
	#include <envmap_fragment>
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
	#include <dithering_fragment>
}`,r1=`#define STANDARD
varying vec3 vViewPosition;
#ifdef USE_TRANSMISSION
	varying vec3 vWorldPosition;
#endif
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <normal_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <shadowmap_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <normal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	vViewPosition = - mvPosition.xyz;
	#include <worldpos_vertex>
	#include <shadowmap_vertex>
	#include <fog_vertex>
#ifdef USE_TRANSMISSION
	vWorldPosition = worldPosition.xyz;
#endif
}`,o1=`#define STANDARD
#ifdef PHYSICAL
	#define IOR
	#define USE_SPECULAR
#endif
uniform vec3 diffuse;
uniform vec3 emissive;
uniform float roughness;
uniform float metalness;
uniform float opacity;
#ifdef IOR
	uniform float ior;
#endif
#ifdef USE_SPECULAR
	uniform float specularIntensity;
	uniform vec3 specularColor;
	#ifdef USE_SPECULAR_COLORMAP
		uniform sampler2D specularColorMap;
	#endif
	#ifdef USE_SPECULAR_INTENSITYMAP
		uniform sampler2D specularIntensityMap;
	#endif
#endif
#ifdef USE_CLEARCOAT
	uniform float clearcoat;
	uniform float clearcoatRoughness;
#endif
#ifdef USE_DIFFUSE_ROUGHNESS
	uniform float diffuseRoughness;
	#ifdef USE_DIFFUSE_ROUGHNESSMAP
		uniform sampler2D diffuseRoughnessMap;
	#endif
#endif
#ifdef USE_DISPERSION
	uniform float dispersion;
#endif
#ifdef USE_RETROREFLECTION
	uniform float retroreflectivity;
#endif
#ifdef USE_IRIDESCENCE
	uniform float iridescence;
	uniform float iridescenceIOR;
	uniform float iridescenceThicknessMinimum;
	uniform float iridescenceThicknessMaximum;
#endif
#ifdef USE_SHEEN
	uniform vec3 sheenColor;
	uniform float sheenRoughness;
	#ifdef USE_SHEEN_COLORMAP
		uniform sampler2D sheenColorMap;
	#endif
	#ifdef USE_SHEEN_ROUGHNESSMAP
		uniform sampler2D sheenRoughnessMap;
	#endif
#endif
#ifdef USE_ANISOTROPY
	uniform vec2 anisotropyVector;
	#ifdef USE_ANISOTROPYMAP
		uniform sampler2D anisotropyMap;
	#endif
#endif
varying vec3 vViewPosition;
#include <common>
#include <dithering_pars_fragment>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <aomap_pars_fragment>
#include <lightmap_pars_fragment>
#include <emissivemap_pars_fragment>
#include <iridescence_fragment>
#include <envmap_common_pars_fragment>
#include <envmap_physical_pars_fragment>
#include <fog_pars_fragment>
#include <lights_pars_begin>
#include <normal_pars_fragment>
#include <lights_physical_pars_fragment>
#include <transmission_pars_fragment>
#include <shadowmap_pars_fragment>
#include <bumpmap_pars_fragment>
#include <normalmap_pars_fragment>
#include <clearcoat_pars_fragment>
#include <iridescence_pars_fragment>
#include <roughnessmap_pars_fragment>
#include <metalnessmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	ReflectedLight reflectedLight = ReflectedLight( vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ) );
	vec3 totalEmissiveRadiance = emissive;
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <roughnessmap_fragment>
	#include <metalnessmap_fragment>
	#include <normal_fragment_begin>
	#include <normal_fragment_maps>
	#include <clearcoat_normal_fragment_begin>
	#include <clearcoat_normal_fragment_maps>
	#include <emissivemap_fragment>
	#include <lights_physical_fragment>
	#include <lights_fragment_begin>
	#include <lights_fragment_maps>
	#include <lights_fragment_end>
	#include <aomap_fragment>
	vec3 totalDiffuse = reflectedLight.directDiffuse + reflectedLight.indirectDiffuse;
	vec3 totalSpecular = reflectedLight.directSpecular + reflectedLight.indirectSpecular;
	#include <transmission_fragment>
	vec3 outgoingLight = totalDiffuse + totalSpecular + totalEmissiveRadiance;
	#ifdef USE_SHEEN
 
		outgoingLight = outgoingLight + sheenSpecularDirect + sheenSpecularIndirect;
 
 	#endif
	#ifdef USE_CLEARCOAT
		float dotNVcc = saturate( dot( geometryClearcoatNormal, geometryViewDir ) );
		vec3 Fcc = F_Schlick( material.clearcoatF0, material.clearcoatF90, dotNVcc );
		outgoingLight = outgoingLight * ( 1.0 - material.clearcoat * Fcc ) + ( clearcoatSpecularDirect + clearcoatSpecularIndirect ) * material.clearcoat;
	#endif
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
	#include <dithering_fragment>
}`,a1=`#define TOON
varying vec3 vViewPosition;
#include <common>
#include <batching_pars_vertex>
#include <uv_pars_vertex>
#include <displacementmap_pars_vertex>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <normal_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <shadowmap_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <normal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <displacementmap_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	vViewPosition = - mvPosition.xyz;
	#include <worldpos_vertex>
	#include <shadowmap_vertex>
	#include <fog_vertex>
}`,l1=`#define TOON
uniform vec3 diffuse;
uniform vec3 emissive;
uniform float opacity;
#include <common>
#include <dithering_pars_fragment>
#include <color_pars_fragment>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <aomap_pars_fragment>
#include <lightmap_pars_fragment>
#include <emissivemap_pars_fragment>
#include <gradientmap_pars_fragment>
#include <fog_pars_fragment>
#include <bsdfs>
#include <lights_pars_begin>
#include <normal_pars_fragment>
#include <lights_toon_pars_fragment>
#include <shadowmap_pars_fragment>
#include <bumpmap_pars_fragment>
#include <normalmap_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	ReflectedLight reflectedLight = ReflectedLight( vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ), vec3( 0.0 ) );
	vec3 totalEmissiveRadiance = emissive;
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <color_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	#include <normal_fragment_begin>
	#include <normal_fragment_maps>
	#include <emissivemap_fragment>
	#include <lights_toon_fragment>
	#include <lights_fragment_begin>
	#include <lights_fragment_maps>
	#include <lights_fragment_end>
	#include <aomap_fragment>
	vec3 outgoingLight = reflectedLight.directDiffuse + reflectedLight.indirectDiffuse + totalEmissiveRadiance;
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
	#include <dithering_fragment>
}`,c1=`uniform float size;
uniform float scale;
#include <common>
#include <color_pars_vertex>
#include <fog_pars_vertex>
#include <morphtarget_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
#ifdef USE_POINTS_UV
	varying vec2 vUv;
	uniform mat3 uvTransform;
#endif
void main() {
	#ifdef USE_POINTS_UV
		vUv = ( uvTransform * vec3( uv, 1 ) ).xy;
	#endif
	#include <color_vertex>
	#include <morphinstance_vertex>
	#include <morphcolor_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <project_vertex>
	gl_PointSize = size;
	#ifdef USE_SIZEATTENUATION
		bool isPerspective = isPerspectiveMatrix( projectionMatrix );
		if ( isPerspective ) gl_PointSize *= ( scale / - mvPosition.z );
	#endif
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	#include <worldpos_vertex>
	#include <fog_vertex>
}`,h1=`uniform vec3 diffuse;
uniform float opacity;
#include <common>
#include <color_pars_fragment>
#include <map_particle_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <fog_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	vec3 outgoingLight = vec3( 0.0 );
	#include <logdepthbuf_fragment>
	#include <map_particle_fragment>
	#include <color_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	outgoingLight = diffuseColor.rgb;
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
}`,u1=`#include <common>
#include <batching_pars_vertex>
#include <fog_pars_vertex>
#include <morphtarget_pars_vertex>
#include <skinning_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <shadowmap_pars_vertex>
void main() {
	#include <batching_vertex>
	#include <beginnormal_vertex>
	#include <morphinstance_vertex>
	#include <morphnormal_vertex>
	#include <skinbase_vertex>
	#include <skinnormal_vertex>
	#include <defaultnormal_vertex>
	#include <begin_vertex>
	#include <morphtarget_vertex>
	#include <skinning_vertex>
	#include <project_vertex>
	#include <logdepthbuf_vertex>
	#include <worldpos_vertex>
	#include <shadowmap_vertex>
	#include <fog_vertex>
}`,d1=`uniform vec3 color;
uniform float opacity;
#include <common>
#include <fog_pars_fragment>
#include <bsdfs>
#include <lights_pars_begin>
#include <logdepthbuf_pars_fragment>
#include <shadowmap_pars_fragment>
#include <shadowmask_pars_fragment>
void main() {
	#include <logdepthbuf_fragment>
	gl_FragColor = vec4( color, opacity * ( 1.0 - getShadowMask() ) );
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
	#include <premultiplied_alpha_fragment>
}`,f1=`uniform float rotation;
uniform vec2 center;
#include <common>
#include <uv_pars_vertex>
#include <fog_pars_vertex>
#include <logdepthbuf_pars_vertex>
#include <clipping_planes_pars_vertex>
void main() {
	#include <uv_vertex>
	vec4 mvPosition = modelViewMatrix[ 3 ];
	vec2 scale = vec2( length( modelMatrix[ 0 ].xyz ), length( modelMatrix[ 1 ].xyz ) );
	#ifndef USE_SIZEATTENUATION
		bool isPerspective = isPerspectiveMatrix( projectionMatrix );
		if ( isPerspective ) scale *= - mvPosition.z;
	#endif
	vec2 alignedPosition = ( position.xy - ( center - vec2( 0.5 ) ) ) * scale;
	vec2 rotatedPosition;
	rotatedPosition.x = cos( rotation ) * alignedPosition.x - sin( rotation ) * alignedPosition.y;
	rotatedPosition.y = sin( rotation ) * alignedPosition.x + cos( rotation ) * alignedPosition.y;
	mvPosition.xy += rotatedPosition;
	gl_Position = projectionMatrix * mvPosition;
	#include <logdepthbuf_vertex>
	#include <clipping_planes_vertex>
	#include <fog_vertex>
}`,p1=`uniform vec3 diffuse;
uniform float opacity;
#include <common>
#include <uv_pars_fragment>
#include <map_pars_fragment>
#include <alphamap_pars_fragment>
#include <alphatest_pars_fragment>
#include <alphahash_pars_fragment>
#include <fog_pars_fragment>
#include <logdepthbuf_pars_fragment>
#include <clipping_planes_pars_fragment>
void main() {
	vec4 diffuseColor = vec4( diffuse, opacity );
	#include <clipping_planes_fragment>
	vec3 outgoingLight = vec3( 0.0 );
	#include <logdepthbuf_fragment>
	#include <map_fragment>
	#include <alphamap_fragment>
	#include <alphatest_fragment>
	#include <alphahash_fragment>
	outgoingLight = diffuseColor.rgb;
	#include <opaque_fragment>
	#include <tonemapping_fragment>
	#include <colorspace_fragment>
	#include <fog_fragment>
}`,ve={alphahash_fragment:kM,alphahash_pars_fragment:OM,alphamap_fragment:FM,alphamap_pars_fragment:BM,alphatest_fragment:zM,alphatest_pars_fragment:GM,aomap_fragment:VM,aomap_pars_fragment:HM,batching_pars_vertex:WM,batching_vertex:XM,begin_vertex:$M,beginnormal_vertex:qM,bsdfs:YM,iridescence_fragment:ZM,bumpmap_pars_fragment:KM,clipping_planes_fragment:JM,clipping_planes_pars_fragment:jM,clipping_planes_pars_vertex:QM,clipping_planes_vertex:tw,color_fragment:ew,color_pars_fragment:nw,color_pars_vertex:iw,color_vertex:sw,common:rw,defaultnormal_vertex:ow,displacementmap_pars_vertex:aw,displacementmap_vertex:lw,emissivemap_fragment:cw,emissivemap_pars_fragment:hw,colorspace_fragment:uw,colorspace_pars_fragment:dw,envmap_fragment:fw,envmap_common_pars_fragment:pw,envmap_pars_fragment:mw,envmap_pars_vertex:gw,envmap_physical_pars_fragment:Aw,envmap_vertex:_w,fog_vertex:yw,fog_pars_vertex:xw,fog_fragment:vw,fog_pars_fragment:bw,gradientmap_pars_fragment:Sw,lightmap_pars_fragment:Mw,lights_lambert_fragment:ww,lights_lambert_pars_fragment:Tw,lights_pars_begin:Ew,lights_toon_fragment:Cw,lights_toon_pars_fragment:Rw,lights_phong_fragment:Pw,lights_phong_pars_fragment:Iw,lights_physical_fragment:Lw,lights_physical_pars_fragment:Dw,lights_fragment_begin:Nw,lights_fragment_maps:Uw,lights_fragment_end:kw,lightprobes_pars_fragment:Ow,logdepthbuf_fragment:Fw,logdepthbuf_pars_fragment:Bw,logdepthbuf_pars_vertex:zw,logdepthbuf_vertex:Gw,map_fragment:Vw,map_pars_fragment:Hw,map_particle_fragment:Ww,map_particle_pars_fragment:Xw,metalnessmap_fragment:$w,metalnessmap_pars_fragment:qw,morphinstance_vertex:Yw,morphcolor_vertex:Zw,morphnormal_vertex:Kw,morphtarget_pars_vertex:Jw,morphtarget_vertex:jw,normal_fragment_begin:Qw,normal_fragment_maps:tT,normal_pars_fragment:eT,normal_pars_vertex:nT,normal_vertex:iT,normalmap_pars_fragment:sT,clearcoat_normal_fragment_begin:rT,clearcoat_normal_fragment_maps:oT,clearcoat_pars_fragment:aT,iridescence_pars_fragment:lT,opaque_fragment:cT,packing:hT,premultiplied_alpha_fragment:uT,project_vertex:dT,dithering_fragment:fT,dithering_pars_fragment:pT,roughnessmap_fragment:mT,roughnessmap_pars_fragment:gT,shadowmap_pars_fragment:_T,shadowmap_pars_vertex:yT,shadowmap_vertex:xT,shadowmask_pars_fragment:vT,skinbase_vertex:bT,skinning_pars_vertex:ST,skinning_vertex:MT,skinnormal_vertex:wT,specularmap_fragment:TT,specularmap_pars_fragment:ET,tonemapping_fragment:AT,tonemapping_pars_fragment:CT,transmission_fragment:RT,transmission_pars_fragment:PT,uv_pars_fragment:IT,uv_pars_vertex:LT,uv_vertex:DT,worldpos_vertex:NT,background_vert:UT,background_frag:kT,backgroundCube_vert:OT,backgroundCube_frag:FT,cube_vert:BT,cube_frag:zT,depth_vert:GT,depth_frag:VT,distance_vert:HT,distance_frag:WT,equirect_vert:XT,equirect_frag:$T,linedashed_vert:qT,linedashed_frag:YT,meshbasic_vert:ZT,meshbasic_frag:KT,meshlambert_vert:JT,meshlambert_frag:jT,meshmatcap_vert:QT,meshmatcap_frag:t1,meshnormal_vert:e1,meshnormal_frag:n1,meshphong_vert:i1,meshphong_frag:s1,meshphysical_vert:r1,meshphysical_frag:o1,meshtoon_vert:a1,meshtoon_frag:l1,points_vert:c1,points_frag:h1,shadow_vert:u1,shadow_frag:d1,sprite_vert:f1,sprite_frag:p1},Ot={common:{diffuse:{value:new Ae(16777215)},opacity:{value:1},map:{value:null},mapTransform:{value:new de},alphaMap:{value:null},alphaMapTransform:{value:new de},alphaTest:{value:0}},specularmap:{specularMap:{value:null},specularMapTransform:{value:new de}},envmap:{envMap:{value:null},envMapRotation:{value:new de},reflectivity:{value:1},ior:{value:1.5},refractionRatio:{value:.98},dfgLUT:{value:null}},aomap:{aoMap:{value:null},aoMapIntensity:{value:1},aoMapTransform:{value:new de}},lightmap:{lightMap:{value:null},lightMapIntensity:{value:1},lightMapTransform:{value:new de}},bumpmap:{bumpMap:{value:null},bumpMapTransform:{value:new de},bumpScale:{value:1}},normalmap:{normalMap:{value:null},normalMapTransform:{value:new de},normalScale:{value:new gt(1,1)}},displacementmap:{displacementMap:{value:null},displacementMapTransform:{value:new de},displacementScale:{value:1},displacementBias:{value:0}},emissivemap:{emissiveMap:{value:null},emissiveMapTransform:{value:new de}},metalnessmap:{metalnessMap:{value:null},metalnessMapTransform:{value:new de}},roughnessmap:{roughnessMap:{value:null},roughnessMapTransform:{value:new de}},gradientmap:{gradientMap:{value:null}},fog:{fogDensity:{value:25e-5},fogNear:{value:1},fogFar:{value:2e3},fogColor:{value:new Ae(16777215)}},lights:{ambientLightColor:{value:[]},lightProbe:{value:[]},sunLights:{value:[],properties:{direction:{},color:{}}},sunLightShadows:{value:[],properties:{shadowIntensity:1,shadowBias:{},shadowNormalBias:{},shadowRadius:{},shadowMapSize:{}}},sunShadowMatrix:{value:[]},sunShadowCascade:{value:[]},directionalLights:{value:[],properties:{direction:{},color:{}}},directionalLightShadows:{value:[],properties:{shadowIntensity:1,shadowBias:{},shadowNormalBias:{},shadowRadius:{},shadowMapSize:{}}},directionalShadowMatrix:{value:[]},spotLights:{value:[],properties:{color:{},position:{},direction:{},distance:{},coneCos:{},penumbraCos:{},decay:{}}},spotLightShadows:{value:[],properties:{shadowIntensity:1,shadowBias:{},shadowNormalBias:{},shadowRadius:{},shadowMapSize:{}}},spotLightMap:{value:[]},spotLightMatrix:{value:[]},pointLights:{value:[],properties:{color:{},position:{},decay:{},distance:{}}},pointLightShadows:{value:[],properties:{shadowIntensity:1,shadowBias:{},shadowNormalBias:{},shadowRadius:{},shadowMapSize:{},shadowCameraNear:{},shadowCameraFar:{}}},pointShadowMatrix:{value:[]},hemisphereLights:{value:[],properties:{direction:{},skyColor:{},groundColor:{}}},rectAreaLights:{value:[],properties:{color:{},position:{},width:{},height:{}}},ltc_1:{value:null},ltc_2:{value:null},probesSH:{value:[]},probesMin:{value:[]},probesMax:{value:[]},probesResolution:{value:[]}},points:{diffuse:{value:new Ae(16777215)},opacity:{value:1},size:{value:1},scale:{value:1},map:{value:null},alphaMap:{value:null},alphaMapTransform:{value:new de},alphaTest:{value:0},uvTransform:{value:new de}},sprite:{diffuse:{value:new Ae(16777215)},opacity:{value:1},center:{value:new gt(.5,.5)},rotation:{value:0},map:{value:null},mapTransform:{value:new de},alphaMap:{value:null},alphaMapTransform:{value:new de},alphaTest:{value:0}}},cs={basic:{uniforms:zn([Ot.common,Ot.specularmap,Ot.envmap,Ot.aomap,Ot.lightmap,Ot.fog]),vertexShader:ve.meshbasic_vert,fragmentShader:ve.meshbasic_frag},lambert:{uniforms:zn([Ot.common,Ot.specularmap,Ot.envmap,Ot.aomap,Ot.lightmap,Ot.emissivemap,Ot.bumpmap,Ot.normalmap,Ot.displacementmap,Ot.fog,Ot.lights,{emissive:{value:new Ae(0)},envMapIntensity:{value:1}}]),vertexShader:ve.meshlambert_vert,fragmentShader:ve.meshlambert_frag},phong:{uniforms:zn([Ot.common,Ot.specularmap,Ot.envmap,Ot.aomap,Ot.lightmap,Ot.emissivemap,Ot.bumpmap,Ot.normalmap,Ot.displacementmap,Ot.fog,Ot.lights,{emissive:{value:new Ae(0)},specular:{value:new Ae(1118481)},shininess:{value:30},envMapIntensity:{value:1}}]),vertexShader:ve.meshphong_vert,fragmentShader:ve.meshphong_frag},standard:{uniforms:zn([Ot.common,Ot.envmap,Ot.aomap,Ot.lightmap,Ot.emissivemap,Ot.bumpmap,Ot.normalmap,Ot.displacementmap,Ot.roughnessmap,Ot.metalnessmap,Ot.fog,Ot.lights,{emissive:{value:new Ae(0)},roughness:{value:1},metalness:{value:0},envMapIntensity:{value:1}}]),vertexShader:ve.meshphysical_vert,fragmentShader:ve.meshphysical_frag},toon:{uniforms:zn([Ot.common,Ot.aomap,Ot.lightmap,Ot.emissivemap,Ot.bumpmap,Ot.normalmap,Ot.displacementmap,Ot.gradientmap,Ot.fog,Ot.lights,{emissive:{value:new Ae(0)}}]),vertexShader:ve.meshtoon_vert,fragmentShader:ve.meshtoon_frag},matcap:{uniforms:zn([Ot.common,Ot.bumpmap,Ot.normalmap,Ot.displacementmap,Ot.fog,{matcap:{value:null}}]),vertexShader:ve.meshmatcap_vert,fragmentShader:ve.meshmatcap_frag},points:{uniforms:zn([Ot.points,Ot.fog]),vertexShader:ve.points_vert,fragmentShader:ve.points_frag},dashed:{uniforms:zn([Ot.common,Ot.fog,{scale:{value:1},dashSize:{value:1},totalSize:{value:2}}]),vertexShader:ve.linedashed_vert,fragmentShader:ve.linedashed_frag},depth:{uniforms:zn([Ot.common,Ot.displacementmap]),vertexShader:ve.depth_vert,fragmentShader:ve.depth_frag},normal:{uniforms:zn([Ot.common,Ot.bumpmap,Ot.normalmap,Ot.displacementmap,{opacity:{value:1}}]),vertexShader:ve.meshnormal_vert,fragmentShader:ve.meshnormal_frag},sprite:{uniforms:zn([Ot.sprite,Ot.fog]),vertexShader:ve.sprite_vert,fragmentShader:ve.sprite_frag},background:{uniforms:{uvTransform:{value:new de},t2D:{value:null},backgroundIntensity:{value:1}},vertexShader:ve.background_vert,fragmentShader:ve.background_frag},backgroundCube:{uniforms:{envMap:{value:null},backgroundBlurriness:{value:0},backgroundIntensity:{value:1},backgroundRotation:{value:new de}},vertexShader:ve.backgroundCube_vert,fragmentShader:ve.backgroundCube_frag},cube:{uniforms:{tCube:{value:null},tFlip:{value:-1},opacity:{value:1}},vertexShader:ve.cube_vert,fragmentShader:ve.cube_frag},equirect:{uniforms:{tEquirect:{value:null}},vertexShader:ve.equirect_vert,fragmentShader:ve.equirect_frag},distance:{uniforms:zn([Ot.common,Ot.displacementmap,{referencePosition:{value:new B},nearDistance:{value:1},farDistance:{value:1e3}}]),vertexShader:ve.distance_vert,fragmentShader:ve.distance_frag},shadow:{uniforms:zn([Ot.lights,Ot.fog,{color:{value:new Ae(0)},opacity:{value:1}}]),vertexShader:ve.shadow_vert,fragmentShader:ve.shadow_frag}};cs.physical={uniforms:zn([cs.standard.uniforms,{clearcoat:{value:0},clearcoatMap:{value:null},clearcoatMapTransform:{value:new de},clearcoatNormalMap:{value:null},clearcoatNormalMapTransform:{value:new de},clearcoatNormalScale:{value:new gt(1,1)},clearcoatRoughness:{value:0},clearcoatRoughnessMap:{value:null},clearcoatRoughnessMapTransform:{value:new de},diffuseRoughness:{value:0},diffuseRoughnessMap:{value:null},diffuseRoughnessMapTransform:{value:new de},dispersion:{value:0},retroreflectivity:{value:0},iridescence:{value:0},iridescenceMap:{value:null},iridescenceMapTransform:{value:new de},iridescenceIOR:{value:1.3},iridescenceThicknessMinimum:{value:100},iridescenceThicknessMaximum:{value:400},iridescenceThicknessMap:{value:null},iridescenceThicknessMapTransform:{value:new de},sheen:{value:0},sheenColor:{value:new Ae(0)},sheenColorMap:{value:null},sheenColorMapTransform:{value:new de},sheenRoughness:{value:1},sheenRoughnessMap:{value:null},sheenRoughnessMapTransform:{value:new de},transmission:{value:0},transmissionMap:{value:null},transmissionMapTransform:{value:new de},transmissionSamplerSize:{value:new gt},transmissionSamplerMap:{value:null},thickness:{value:0},thicknessMap:{value:null},thicknessMapTransform:{value:new de},attenuationDistance:{value:0},attenuationColor:{value:new Ae(0)},specularColor:{value:new Ae(1,1,1)},specularColorMap:{value:null},specularColorMapTransform:{value:new de},specularIntensity:{value:1},specularIntensityMap:{value:null},specularIntensityMapTransform:{value:new de},anisotropyVector:{value:new gt},anisotropyMap:{value:null},anisotropyMapTransform:{value:new de}}]),vertexShader:ve.meshphysical_vert,fragmentShader:ve.meshphysical_frag};var vu={r:0,b:0,g:0},m1=new We,J_=new de;J_.set(-1,0,0,0,1,0,0,0,1);function g1(i,t,e,n,s,r){let o=new Ae(0),a=s===!0?0:1,l,c,h=null,u=0,d=null;function f(v){let E=v.isScene===!0?v.background:null;if(E&&E.isTexture){let b=v.backgroundBlurriness>0;E=t.get(E,b)}return E}function p(v){let E=!1,b=f(v);b===null?m(o,a):b&&b.isColor&&(m(b,1),E=!0);let C=i.xr.getEnvironmentBlendMode();C==="additive"?e.buffers.color.setClear(0,0,0,1,r):C==="alpha-blend"&&e.buffers.color.setClear(0,0,0,0,r),(i.autoClear||E)&&(e.buffers.depth.setTest(!0),e.buffers.depth.setMask(!0),e.buffers.color.setMask(!0),i.clear(i.autoClearColor,i.autoClearDepth,i.autoClearStencil))}function y(v,E){let b=f(E);b&&b.isCubeTexture?(c===void 0&&(c=new kn(new nr(1,1,1),new Jn({name:"BackgroundCubeMaterial",uniforms:Dr(cs.backgroundCube.uniforms),vertexShader:cs.backgroundCube.vertexShader,fragmentShader:cs.backgroundCube.fragmentShader,side:Kn,depthTest:!1,depthWrite:!1,fog:!1,allowOverride:!1})),c.geometry.deleteAttribute("normal"),c.geometry.deleteAttribute("uv"),c.onBeforeRender=function(C,A,_){this.matrixWorld.copyPosition(_.matrixWorld)},Object.defineProperty(c.material,"envMap",{get:function(){return this.uniforms.envMap.value}}),n.update(c)),c.material.uniforms.envMap.value=b,c.material.uniforms.backgroundBlurriness.value=E.backgroundBlurriness,c.material.uniforms.backgroundIntensity.value=E.backgroundIntensity,c.material.uniforms.backgroundRotation.value.setFromMatrix4(m1.makeRotationFromEuler(E.backgroundRotation)).transpose(),b.isRenderTargetTexture===!1&&c.material.uniforms.backgroundRotation.value.premultiply(J_),c.material.toneMapped=Me.getTransfer(b.colorSpace)!==ke,(h!==b||u!==b.version||d!==i.toneMapping)&&(c.material.needsUpdate=!0,h=b,u=b.version,d=i.toneMapping),c.layers.enableAll(),v.unshift(c,c.geometry,c.material,0,0,null)):b&&b.isTexture&&(l===void 0&&(l=new kn(new Ns(2,2),new Jn({name:"BackgroundMaterial",uniforms:Dr(cs.background.uniforms),vertexShader:cs.background.vertexShader,fragmentShader:cs.background.fragmentShader,side:or,depthTest:!1,depthWrite:!1,fog:!1,allowOverride:!1})),l.geometry.deleteAttribute("normal"),Object.defineProperty(l.material,"map",{get:function(){return this.uniforms.t2D.value}}),n.update(l)),l.material.uniforms.t2D.value=b,l.material.uniforms.backgroundIntensity.value=E.backgroundIntensity,l.material.toneMapped=Me.getTransfer(b.colorSpace)!==ke,b.matrixAutoUpdate===!0&&b.updateMatrix(),l.material.uniforms.uvTransform.value.copy(b.matrix),(h!==b||u!==b.version||d!==i.toneMapping)&&(l.material.needsUpdate=!0,h=b,u=b.version,d=i.toneMapping),l.layers.enableAll(),v.unshift(l,l.geometry,l.material,0,0,null))}function m(v,E){v.getRGB(vu,cp(i)),e.buffers.color.setClear(vu.r,vu.g,vu.b,E,r)}function g(){c!==void 0&&(c.geometry.dispose(),c.material.dispose(),c=void 0),l!==void 0&&(l.geometry.dispose(),l.material.dispose(),l=void 0)}return{getClearColor:function(){return o},setClearColor:function(v,E=1){o.set(v),a=E,m(o,a)},getClearAlpha:function(){return a},setClearAlpha:function(v){a=v,m(o,a)},render:p,addToRenderList:y,dispose:g}}function _1(i,t){let e=i.getParameter(i.MAX_VERTEX_ATTRIBS),n={},s=d(null),r=s,o=!1;function a(I,V,W,D,G){let q=!1,z=u(I,D,W,V);r!==z&&(r=z,c(r.object)),q=f(I,D,W,G),q&&p(I,D,W,G),G!==null&&t.update(G,i.ELEMENT_ARRAY_BUFFER),(q||o)&&(o=!1,b(I,V,W,D),G!==null&&i.bindBuffer(i.ELEMENT_ARRAY_BUFFER,t.get(G).buffer))}function l(){return i.createVertexArray()}function c(I){return i.bindVertexArray(I)}function h(I){return i.deleteVertexArray(I)}function u(I,V,W,D){let G=D.wireframe===!0,q=n[V.id];q===void 0&&(q={},n[V.id]=q);let z=I.isInstancedMesh===!0?I.id:0,ct=q[z];ct===void 0&&(ct={},q[z]=ct);let K=ct[W.id];K===void 0&&(K={},ct[W.id]=K);let Q=K[G];return Q===void 0&&(Q=d(l()),K[G]=Q),Q}function d(I){let V=[],W=[],D=[];for(let G=0;G<e;G++)V[G]=0,W[G]=0,D[G]=0;return{geometry:null,program:null,wireframe:!1,newAttributes:V,enabledAttributes:W,attributeDivisors:D,object:I,attributes:{},index:null}}function f(I,V,W,D){let G=r.attributes,q=V.attributes,z=0,ct=W.getAttributes();for(let K in ct)if(ct[K].location>=0){let et=G[K],ft=q[K];if(ft===void 0&&(K==="instanceMatrix"&&I.instanceMatrix&&(ft=I.instanceMatrix),K==="instanceColor"&&I.instanceColor&&(ft=I.instanceColor)),et===void 0||et.attribute!==ft||ft&&et.data!==ft.data)return!0;z++}return r.attributesNum!==z||r.index!==D}function p(I,V,W,D){let G={},q=V.attributes,z=0,ct=W.getAttributes();for(let K in ct)if(ct[K].location>=0){let et=q[K];et===void 0&&(K==="instanceMatrix"&&I.instanceMatrix&&(et=I.instanceMatrix),K==="instanceColor"&&I.instanceColor&&(et=I.instanceColor));let ft={};ft.attribute=et,et&&et.data&&(ft.data=et.data),G[K]=ft,z++}r.attributes=G,r.attributesNum=z,r.index=D}function y(){let I=r.newAttributes;for(let V=0,W=I.length;V<W;V++)I[V]=0}function m(I){g(I,0)}function g(I,V){let W=r.newAttributes,D=r.enabledAttributes,G=r.attributeDivisors;W[I]=1,D[I]===0&&(i.enableVertexAttribArray(I),D[I]=1),G[I]!==V&&(i.vertexAttribDivisor(I,V),G[I]=V)}function v(){let I=r.newAttributes,V=r.enabledAttributes;for(let W=0,D=V.length;W<D;W++)V[W]!==I[W]&&(i.disableVertexAttribArray(W),V[W]=0)}function E(I,V,W,D,G,q,z){z===!0?i.vertexAttribIPointer(I,V,W,G,q):i.vertexAttribPointer(I,V,W,D,G,q)}function b(I,V,W,D){y();let G=D.attributes,q=W.getAttributes(),z=V.defaultAttributeValues;for(let ct in q){let K=q[ct];if(K.location>=0){let Q=G[ct];if(Q===void 0&&(ct==="instanceMatrix"&&I.instanceMatrix&&(Q=I.instanceMatrix),ct==="instanceColor"&&I.instanceColor&&(Q=I.instanceColor)),Q!==void 0){let et=Q.normalized,ft=Q.itemSize,ht=t.get(Q);if(ht===void 0)continue;let tt=ht.buffer,_t=ht.type,xt=ht.bytesPerElement,Lt=_t===i.INT||_t===i.UNSIGNED_INT||Q.gpuType===Oh;if(Q.isInterleavedBufferAttribute){let wt=Q.data,Vt=wt.isInterleavedBuffer===!0?wt.stride:wt.itemSize,ie=Q.offset;if(wt.isInstancedInterleavedBuffer||wt.isInstancedBufferAttribute){for(let Kt=0;Kt<K.locationSize;Kt++)g(K.location+Kt,wt.meshPerAttribute);I.isInstancedMesh!==!0&&D._maxInstanceCount===void 0&&(D._maxInstanceCount=wt.meshPerAttribute*wt.count)}else for(let Kt=0;Kt<K.locationSize;Kt++)m(K.location+Kt);i.bindBuffer(i.ARRAY_BUFFER,tt);for(let Kt=0;Kt<K.locationSize;Kt++)E(K.location+Kt,ft/K.locationSize,_t,et,Vt*xt,(ie+ft/K.locationSize*Kt)*xt,Lt)}else{if(Q.isInstancedBufferAttribute){for(let wt=0;wt<K.locationSize;wt++)g(K.location+wt,Q.meshPerAttribute);I.isInstancedMesh!==!0&&D._maxInstanceCount===void 0&&(D._maxInstanceCount=Q.meshPerAttribute*Q.count)}else for(let wt=0;wt<K.locationSize;wt++)m(K.location+wt);i.bindBuffer(i.ARRAY_BUFFER,tt);for(let wt=0;wt<K.locationSize;wt++)E(K.location+wt,ft/K.locationSize,_t,et,ft*xt,ft/K.locationSize*wt*xt,Lt)}}else if(z!==void 0){let et=z[ct];if(et!==void 0)switch(et.length){case 2:i.vertexAttrib2fv(K.location,et);break;case 3:i.vertexAttrib3fv(K.location,et);break;case 4:i.vertexAttrib4fv(K.location,et);break;default:i.vertexAttrib1fv(K.location,et)}}}}v()}function C(){O();for(let I in n){let V=n[I];for(let W in V){let D=V[W];for(let G in D){let q=D[G];for(let z in q)h(q[z].object),delete q[z];delete D[G]}}delete n[I]}}function A(I){if(n[I.id]===void 0)return;let V=n[I.id];for(let W in V){let D=V[W];for(let G in D){let q=D[G];for(let z in q)h(q[z].object),delete q[z];delete D[G]}}delete n[I.id]}function _(I){for(let V in n){let W=n[V];for(let D in W){let G=W[D];if(G[I.id]===void 0)continue;let q=G[I.id];for(let z in q)h(q[z].object),delete q[z];delete G[I.id]}}}function T(I){for(let V in n){let W=n[V],D=I.isInstancedMesh===!0?I.id:0,G=W[D];if(G!==void 0){for(let q in G){let z=G[q];for(let ct in z)h(z[ct].object),delete z[ct];delete G[q]}delete W[D],Object.keys(W).length===0&&delete n[V]}}}function O(){L(),o=!0,r!==s&&(r=s,c(r.object))}function L(){s.geometry=null,s.program=null,s.wireframe=!1}return{setup:a,reset:O,resetDefaultState:L,dispose:C,releaseStatesOfGeometry:A,releaseStatesOfObject:T,releaseStatesOfProgram:_,initAttributes:y,enableAttribute:m,disableUnusedAttributes:v}}function y1(i,t,e){let n;function s(l){n=l}function r(l,c){i.drawArrays(n,l,c),e.update(c,n,1)}function o(l,c,h){h!==0&&(i.drawArraysInstanced(n,l,c,h),e.update(c,n,h))}function a(l,c,h){if(h===0)return;t.get("WEBGL_multi_draw").multiDrawArraysWEBGL(n,l,0,c,0,h);let d=0;for(let f=0;f<h;f++)d+=c[f];e.update(d,n,1)}this.setMode=s,this.render=r,this.renderInstances=o,this.renderMultiDraw=a}function x1(i,t,e,n){let s;function r(){if(s!==void 0)return s;if(t.has("EXT_texture_filter_anisotropic")===!0){let _=t.get("EXT_texture_filter_anisotropic");s=i.getParameter(_.MAX_TEXTURE_MAX_ANISOTROPY_EXT)}else s=0;return s}function o(_){return!(_!==Xi&&n.convert(_)!==i.getParameter(i.IMPLEMENTATION_COLOR_READ_FORMAT))}function a(_){let T=_===Wi&&(t.has("EXT_color_buffer_half_float")||t.has("EXT_color_buffer_float"));return!(_!==yi&&_!==Hi&&!T&&n.convert(_)!==i.getParameter(i.IMPLEMENTATION_COLOR_READ_TYPE))}function l(_){if(_==="highp"){if(i.getShaderPrecisionFormat(i.VERTEX_SHADER,i.HIGH_FLOAT).precision>0&&i.getShaderPrecisionFormat(i.FRAGMENT_SHADER,i.HIGH_FLOAT).precision>0)return"highp";_="mediump"}return _==="mediump"&&i.getShaderPrecisionFormat(i.VERTEX_SHADER,i.MEDIUM_FLOAT).precision>0&&i.getShaderPrecisionFormat(i.FRAGMENT_SHADER,i.MEDIUM_FLOAT).precision>0?"mediump":"lowp"}let c=e.precision!==void 0?e.precision:"highp",h=l(c);h!==c&&(ee("WebGLRenderer:",c,"not supported, using",h,"instead."),c=h);let u=e.reversedDepthBuffer===!0&&t.has("EXT_clip_control"),d=e.logarithmicDepthBuffer===!0&&u===!1;e.reversedDepthBuffer===!0&&u===!1&&ee("WebGLRenderer: Unable to use reversed depth buffer due to missing EXT_clip_control extension. Fallback to default depth buffer."),e.logarithmicDepthBuffer===!0&&u===!0&&ee("WebGLRenderer: Logarithmic depth buffer is ignored when reversed depth buffer is enabled.");let f=i.getParameter(i.MAX_TEXTURE_IMAGE_UNITS),p=i.getParameter(i.MAX_VERTEX_TEXTURE_IMAGE_UNITS),y=i.getParameter(i.MAX_TEXTURE_SIZE),m=i.getParameter(i.MAX_CUBE_MAP_TEXTURE_SIZE),g=i.getParameter(i.MAX_VERTEX_ATTRIBS),v=i.getParameter(i.MAX_VERTEX_UNIFORM_VECTORS),E=i.getParameter(i.MAX_VARYING_VECTORS),b=i.getParameter(i.MAX_FRAGMENT_UNIFORM_VECTORS),C=i.getParameter(i.MAX_SAMPLES),A=i.getParameter(i.SAMPLES);return{isWebGL2:!0,getMaxAnisotropy:r,getMaxPrecision:l,textureFormatReadable:o,textureTypeReadable:a,precision:c,logarithmicDepthBuffer:d,reversedDepthBuffer:u,maxTextures:f,maxVertexTextures:p,maxTextureSize:y,maxCubemapSize:m,maxAttributes:g,maxVertexUniforms:v,maxVaryings:E,maxFragmentUniforms:b,maxSamples:C,samples:A}}function v1(i){let t=this,e=null,n=0,s=!1,r=!1,o=new ui,a=new de,l={value:null,needsUpdate:!1};this.uniform=l,this.numPlanes=0,this.numIntersection=0,this.init=function(u,d){let f=u.length!==0||d||n!==0||s;return s=d,n=u.length,f},this.beginShadows=function(){r=!0,h(null)},this.endShadows=function(){r=!1},this.setGlobalState=function(u,d){e=h(u,d,0)},this.setState=function(u,d,f){let p=u.clippingPlanes,y=u.clipIntersection,m=u.clipShadows,g=i.get(u);if(!s||p===null||p.length===0||r&&!m)r?h(null):c();else{let v=r?0:n,E=v*4,b=g.clippingState||null;l.value=b,b=h(p,d,E,f);for(let C=0;C!==E;++C)b[C]=e[C];g.clippingState=b,this.numIntersection=y?this.numPlanes:0,this.numPlanes+=v}};function c(){l.value!==e&&(l.value=e,l.needsUpdate=n>0),t.numPlanes=n,t.numIntersection=0}function h(u,d,f,p){let y=u!==null?u.length:0,m=null;if(y!==0){if(m=l.value,p!==!0||m===null){let g=f+y*4,v=d.matrixWorldInverse;a.getNormalMatrix(v),(m===null||m.length<g)&&(m=new Float32Array(g));for(let E=0,b=f;E!==y;++E,b+=4)o.copy(u[E]).applyMatrix4(v,a),o.normal.toArray(m,b),m[b+3]=o.constant}l.value=m,l.needsUpdate=!0}return t.numPlanes=y,t.numIntersection=0,m}}var Ml=class extends fi{constructor(t=1,e={}){super(t,t,e),this.isWebGLCubeRenderTarget=!0;let n={width:t,height:t,depth:1},s=[n,n,n,n,n,n];this.texture=new Wa(s),this._setTextureOptions(e),this.texture.isRenderTargetTexture=!0}fromEquirectangularTexture(t,e){this.texture.type=e.type,this.texture.colorSpace=e.colorSpace,this.texture.generateMipmaps=e.generateMipmaps,this.texture.minFilter=e.minFilter,this.texture.magFilter=e.magFilter;let n={uniforms:{tEquirect:{value:null}},vertexShader:`

				varying vec3 vWorldDirection;

				vec3 transformDirection( in vec3 dir, in mat4 matrix ) {

					return normalize( ( matrix * vec4( dir, 0.0 ) ).xyz );

				}

				void main() {

					vWorldDirection = transformDirection( position, modelMatrix );

					#include <begin_vertex>
					#include <project_vertex>

				}
			`,fragmentShader:`

				uniform sampler2D tEquirect;

				varying vec3 vWorldDirection;

				#include <common>

				void main() {

					vec3 direction = normalize( vWorldDirection );

					vec2 sampleUV = equirectUv( direction );

					gl_FragColor = texture2D( tEquirect, sampleUV );

				}
			`},s=new nr(5,5,5),r=new Jn({name:"CubemapFromEquirect",uniforms:Dr(n.uniforms),vertexShader:n.vertexShader,fragmentShader:n.fragmentShader,side:Kn,blending:Cr});r.uniforms.tEquirect.value=e;let o=new kn(s,r),a=e.minFilter;return e.minFilter===Us&&(e.minFilter=hn),new Go(1,10,this).update(t,o),e.minFilter=a,o.geometry.dispose(),o.material.dispose(),this}clear(t,e=!0,n=!0,s=!0){let r=t.getRenderTarget();for(let o=0;o<6;o++)t.setRenderTarget(this,o),t.clear(e,n,s);t.setRenderTarget(r)}},R_=256,b1=3,S1=20,j_=256,Q_=16,M1=3,w1=new B,T1=new Ae,Su=class i{constructor(t){this._renderer=t,this._cubeSize=0,this._sourceTarget=null,this._cubeCamera=new Go(1,10,null),this._boxMesh=new kn(new nr(5,5,5),null),this._cubemapMaterial=null,this._equirectMaterial=null,this._blurMaterial=null,this._ggxMaterial=null,this._integrationMaterial=null}fromScene(t,e=0,n=.1,s=100,r={}){let{size:o=256,position:a=w1}=r,l=this._renderer;this._setSize(o);let c=this._allocateTarget(),h=this._getSourceTarget(!0);e>0&&(h.texture.mipmapsAutoUpdate=!1);let u=l.autoClear,d=l.autoClearColor,f=l.autoClearDepth,p=l.autoClearStencil,y=t.background;l.autoClear=!0,l.autoClearColor=!0,l.autoClearDepth=!0,l.autoClearStencil=!0,y===null&&(t.background=l.getClearColor(T1));let m=new Go(n,s,h);return m.position.copy(a),m.update(l,t),l.autoClear=u,l.autoClearColor=d,l.autoClearDepth=f,l.autoClearStencil=p,t.background=y,e>0&&(h.texture.mipmapsAutoUpdate=!0,this._blur(c,e)),this._applyPMREM(c),c}fromEquirectangular(t,e=null){return this._fromTexture(t,e)}fromCubemap(t,e=null){return this._fromTexture(t,e)}compileCubemapShader(){this._cubemapMaterial===null&&(this._cubemapMaterial=L_(),this._compileMaterial(this._cubemapMaterial))}compileEquirectangularShader(){this._equirectMaterial===null&&(this._equirectMaterial=I_(),this._compileMaterial(this._equirectMaterial))}dispose(){this._sourceTarget!==null&&this._sourceTarget.dispose(),this._cubemapMaterial!==null&&this._cubemapMaterial.dispose(),this._equirectMaterial!==null&&this._equirectMaterial.dispose(),this._blurMaterial!==null&&this._blurMaterial.dispose(),this._ggxMaterial!==null&&this._ggxMaterial.dispose(),this._integrationMaterial!==null&&this._integrationMaterial.dispose(),this._boxMesh.geometry.dispose()}static lodToRoughness(t,e){return e>0?1-Math.sqrt(1-t/e):0}_setSize(t){this._cubeSize=Math.max(R_,op(t))}_fromTexture(t,e){t.mapping===Pr||t.mapping===Xo?this._setSize(t.image.length===0?R_:t.image[0].width||t.image[0].image.width):this._setSize(t.image.width/4);let n=e||this._allocateTarget();return this._textureToCubemap(t),this._applyPMREM(n),n}_allocateTarget(){let t=this._cubeSize,e=P_(t,!1,!1),n=Math.log2(t)-b1;for(let s=0;s<=n;s++)e.texture.mipmaps.push({width:t>>s,height:t>>s});return e.texture.name="PMREM",e.texture.isPMREMTexture=!0,e}_getSourceTarget(t=!1){let e=this._cubeSize,n=this._sourceTarget;return(n===null||n.width!==e||t&&n.depthBuffer===!1)&&(n!==null&&n.dispose(),this._sourceTarget=P_(e,!0,t)),this._sourceTarget}_compileMaterial(t){this._boxMesh.material=t,this._renderer.compile(this._boxMesh,this._cubeCamera.children[0])}_renderCube(t,e,n){let s=this._boxMesh,r=this._cubeCamera;s.material=n,r.renderTarget=t,r.activeMipmapLevel=e;let o=t.width>>e;t.viewport.set(0,0,o,o),r.update(this._renderer,s),t.viewport.set(0,0,t.width,t.height)}_textureToCubemap(t){let e;t.mapping===Pr||t.mapping===Xo?(this._cubemapMaterial===null&&(this._cubemapMaterial=L_()),e=this._cubemapMaterial,e.uniforms.flipEnvMap.value=t.isRenderTargetTexture===!1?-1:1):(this._equirectMaterial===null&&(this._equirectMaterial=I_()),e=this._equirectMaterial),e.uniforms.envMap.value=t,this._renderCube(this._getSourceTarget(),0,e)}_applyPMREM(t){this._ggxMaterial===null&&(this._ggxMaterial=E1(),this._integrationMaterial=A1());let e=this._cubeSize,n=t.texture.mipmaps.length-1,s=this._ggxMaterial.uniforms;s.envMap.value=this._sourceTarget.texture;let r=this._integrationMaterial.uniforms;r.envMap.value=this._sourceTarget.texture,r.sourceLod.value=Math.log2(e/Q_);for(let o=0;o<=n;o++){let a=i.lodToRoughness(o,n);if(o>n-M1)r.roughness.value=a,this._renderCube(t,o,this._integrationMaterial);else{let l=a>0?Math.log2(e)+.5*Math.log2(6/(j_*Math.pow(a,4)))+.5:0;s.roughness.value=a,s.lodBias.value=l,this._renderCube(t,o,this._ggxMaterial)}}}_blur(t,e){this._blurMaterial===null&&(this._blurMaterial=C1());let n=this._blurMaterial,s=n.uniforms,r=this._sourceTarget;s.sigma.value=Math.min(e,Math.PI)/Math.SQRT2,s.envMap.value=r.texture,this._renderCube(t,0,n),s.envMap.value=t.texture,this._renderCube(r,0,n)}};function P_(i,t,e){return new Ml(i,{minFilter:Us,generateMipmaps:t,type:Wi,colorSpace:Na,depthBuffer:e})}function wl(i,t,e){return new Jn({name:i,uniforms:t,vertexShader:ve.cube_vert,fragmentShader:e,side:Kn,blending:Cr,depthTest:!1,depthWrite:!1})}function E1(){return wl("PMREMGGXConvolution",{envMap:{value:null},roughness:{value:0},lodBias:{value:0}},`

		#define GGX_SAMPLES ${j_}u

		varying vec3 vWorldDirection;

		uniform samplerCube envMap;
		uniform float roughness;
		uniform float lodBias;

		#include <common>

		// Van der Corput radical inverse
		float radicalInverse_VdC( uint bits ) {

			bits = ( bits << 16u ) | ( bits >> 16u );
			bits = ( ( bits & 0x55555555u ) << 1u ) | ( ( bits & 0xAAAAAAAAu ) >> 1u );
			bits = ( ( bits & 0x33333333u ) << 2u ) | ( ( bits & 0xCCCCCCCCu ) >> 2u );
			bits = ( ( bits & 0x0F0F0F0Fu ) << 4u ) | ( ( bits & 0xF0F0F0F0u ) >> 4u );
			bits = ( ( bits & 0x00FF00FFu ) << 8u ) | ( ( bits & 0xFF00FF00u ) >> 8u );
			return float( bits ) * 2.3283064365386963e-10; // / 0x100000000

		}

		// Hammersley sequence
		vec2 hammersley( uint i, uint N ) {

			return vec2( float( i ) / float( N ), radicalInverse_VdC( i ) );

		}

		void main() {

			vec3 N = normalize( vWorldDirection );

			// For very low roughness, just sample the environment directly
			if ( roughness < 0.001 ) {

				gl_FragColor = vec4( textureLod( envMap, N, 0.0 ).rgb, 1.0 );
				return;

			}

			float alpha = roughness * roughness;
			float alpha2 = alpha * alpha;

			// Tangent space basis for VNDF sampling
			vec3 up = abs( N.z ) < 0.999 ? vec3( 0.0, 0.0, 1.0 ) : vec3( 1.0, 0.0, 0.0 );
			vec3 tangent = normalize( cross( up, N ) );
			vec3 bitangent = cross( N, tangent );

			vec3 prefilteredColor = vec3( 0.0 );
			float totalWeight = 0.0;

			for ( uint i = 0u; i < GGX_SAMPLES; i ++ ) {

				vec2 Xi = hammersley( i, GGX_SAMPLES );

				// With V = N, sample the reflected direction directly.
				float invQ = 1.0 / ( 1.0 - Xi.x + alpha2 * Xi.x );
				float NdotL = ( 1.0 - Xi.x - alpha2 * Xi.x ) * invQ;

				if ( NdotL > 0.0 ) {

					float phi = 2.0 * PI * Xi.y;
					float sinTheta = 2.0 * alpha * sqrt( Xi.x * ( 1.0 - Xi.x ) ) * invQ;
					vec3 L = N * NdotL + ( tangent * cos( phi ) + bitangent * sin( phi ) ) * sinTheta;

					// Match the source mip to the sample's solid angle. The terms
					// independent of the sample are precomputed in lodBias.
					float d = alpha2 * invQ;
					float lod = max( log2( d ) + lodBias, 0.0 );

					// Weight by NdotL for the split-sum approximation
					prefilteredColor += textureLod( envMap, L, lod ).rgb * NdotL;
					totalWeight += NdotL;

				}

			}

			gl_FragColor = vec4( prefilteredColor / totalWeight, 1.0 );

		}
	`)}function A1(){return wl("PMREMGGXIntegration",{envMap:{value:null},roughness:{value:0},sourceLod:{value:0},sourceSize:{value:Q_}},`

		varying vec3 vWorldDirection;

		uniform samplerCube envMap;
		uniform float roughness;
		uniform float sourceLod;
		uniform int sourceSize;

		void main() {

			vec3 N = normalize( vWorldDirection );

			float alpha = roughness * roughness;
			float alpha2 = alpha * alpha;

			float texelSize = 2.0 / float( sourceSize );

			vec3 prefilteredColor = vec3( 0.0 );
			float totalWeight = 0.0;

			// Pair opposite texels: only the one in N's hemisphere contributes.
			for ( int face = 0; face < 3; face ++ ) {

				for ( int y = 0; y < sourceSize; y ++ ) {

					for ( int x = 0; x < sourceSize; x ++ ) {

						vec2 uv = ( vec2( x, y ) + 0.5 ) * texelSize - 1.0;
						vec3 texelDirection = face == 0 ? vec3( 1.0, uv ) : ( face == 1 ? vec3( uv.x, 1.0, uv.y ) : vec3( uv, 1.0 ) );

						float invDistance = inversesqrt( 1.0 + dot( uv, uv ) );
						float NdotL = dot( N, texelDirection );
						texelDirection *= NdotL < 0.0 ? - 1.0 : 1.0;
						NdotL = abs( NdotL ) * invDistance;

						// With V = N, NdotH squared is ( 1 + NdotL ) / 2. Common factors
						// in the GGX distribution and texel solid angle cancel when normalized.
						float d = 1.0 + alpha2 + ( alpha2 - 1.0 ) * NdotL;
						float weight = NdotL * invDistance * invDistance * invDistance / ( d * d );

						prefilteredColor += textureLod( envMap, texelDirection, sourceLod ).rgb * weight;
						totalWeight += weight;

					}

				}

			}

			gl_FragColor = vec4( prefilteredColor / totalWeight, 1.0 );

		}
	`)}function C1(){return wl("PMREMSphericalGaussianBlur",{envMap:{value:null},sigma:{value:0}},`

		#define SAMPLES ${S1}
		#define GOLDEN_ANGLE 2.39996322973

		varying vec3 vWorldDirection;

		uniform samplerCube envMap;
		uniform float sigma;

		#include <common>

		void main() {

			vec3 outputDirection = normalize( vWorldDirection );

			vec3 up = abs( outputDirection.z ) < 0.999 ? vec3( 0.0, 0.0, 1.0 ) : vec3( 1.0, 0.0, 0.0 );
			vec3 tangent = normalize( cross( up, outputDirection ) );
			vec3 bitangent = cross( outputDirection, tangent );

			// Truncate the kernel at three standard deviations or at the antipode.
			float thetaMax = min( 3.0 * sigma, PI );
			float truncation = 1.0 - exp( - 0.5 * thetaMax * thetaMax / ( sigma * sigma ) );

			vec3 accumColor = vec3( 0.0 );
			float accumWeight = 0.0;

			for ( int i = 0; i < SAMPLES; i ++ ) {

				// Stratified inverse-CDF sampling of the Gaussian, placed on a golden-angle spiral.
				float stratum = ( float( i ) + 0.5 ) / float( SAMPLES );
				float theta = sigma * sqrt( - 2.0 * log( 1.0 - stratum * truncation ) );
				float phi = float( i ) * GOLDEN_ANGLE;

				vec3 offset = cos( phi ) * tangent + sin( phi ) * bitangent;
				vec3 sampleDirection = cos( theta ) * outputDirection + sin( theta ) * offset;

				// Correct the planar sample density to solid angle.
				float weight = sin( theta ) / theta;

				accumColor += weight * textureLod( envMap, sampleDirection, 0.0 ).rgb;
				accumWeight += weight;

			}

			gl_FragColor = vec4( accumColor / accumWeight, 1.0 );

		}
	`)}function I_(){return wl("PMREMEquirectangularToCubemap",{envMap:{value:null}},`

		varying vec3 vWorldDirection;

		uniform sampler2D envMap;

		#include <common>

		void main() {

			// Average four subpixel samples to preserve small, bright features.
			vec3 direction = normalize( vWorldDirection );
			vec3 dx = dFdx( direction ) * 0.25;
			vec3 dy = dFdy( direction ) * 0.25;

			vec3 color = textureLod( envMap, equirectUv( normalize( direction - dx - dy ) ), 0.0 ).rgb;
			color += textureLod( envMap, equirectUv( normalize( direction + dx - dy ) ), 0.0 ).rgb;
			color += textureLod( envMap, equirectUv( normalize( direction - dx + dy ) ), 0.0 ).rgb;
			color += textureLod( envMap, equirectUv( normalize( direction + dx + dy ) ), 0.0 ).rgb;
			gl_FragColor = vec4( color * 0.25, 1.0 );

		}
	`)}function L_(){return wl("PMREMCubemapToCubemap",{envMap:{value:null},flipEnvMap:{value:-1}},`

		varying vec3 vWorldDirection;

		uniform samplerCube envMap;
		uniform float flipEnvMap;

		void main() {

			gl_FragColor = vec4( textureCube( envMap, vec3( flipEnvMap * vWorldDirection.x, vWorldDirection.yz ) ).rgb, 1.0 );

		}
	`)}function R1(i){let t=new WeakMap,e=new WeakMap,n=null;function s(d,f=!1){return d==null?null:f?o(d):r(d)}function r(d){if(d&&d.isTexture){let f=d.mapping;if(f===Uh||f===kh)if(t.has(d)){let p=t.get(d).texture;return a(p,d.mapping)}else{let p=d.image;if(p&&p.height>0){let y=new Ml(p.height);return y.fromEquirectangularTexture(i,d),t.set(d,y),d.addEventListener("dispose",c),a(y.texture,d.mapping)}else return null}}return d}function o(d){if(d&&d.isTexture&&d.isPMREMTexture!==!0){let f=d.mapping,p=f===Uh||f===kh,y=f===Pr||f===Xo;if(p||y){let m=e.get(d),g=m!==void 0?m.texture.pmremVersion:0;if(d.isRenderTargetTexture&&d.pmremVersion!==g)return n===null&&(n=new Su(i)),m=p?n.fromEquirectangular(d,m):n.fromCubemap(d,m),m.texture.pmremVersion=d.pmremVersion,e.set(d,m),m.texture;if(m!==void 0)return m.texture;{let v=d.image;return p&&v&&v.height>0||y&&v&&l(v)?(n===null&&(n=new Su(i)),m=p?n.fromEquirectangular(d):n.fromCubemap(d),m.texture.pmremVersion=d.pmremVersion,e.set(d,m),d.addEventListener("dispose",h),m.texture):null}}}return d}function a(d,f){return f===Uh?d.mapping=Pr:f===kh&&(d.mapping=Xo),d}function l(d){let f=0,p=6;for(let y=0;y<p;y++)d[y]!==void 0&&f++;return f===p}function c(d){let f=d.target;f.removeEventListener("dispose",c);let p=t.get(f);p!==void 0&&(t.delete(f),p.dispose())}function h(d){let f=d.target;f.removeEventListener("dispose",h);let p=e.get(f);p!==void 0&&(e.delete(f),p.dispose())}function u(){t=new WeakMap,e=new WeakMap,n!==null&&(n.dispose(),n=null)}return{get:s,dispose:u}}function P1(i){let t={};function e(n){if(t[n]!==void 0)return t[n];let s=i.getExtension(n);return t[n]=s,s}return{has:function(n){return e(n)!==null},init:function(){e("EXT_color_buffer_float"),e("WEBGL_clip_cull_distance"),e("OES_texture_float_linear"),e("EXT_color_buffer_half_float"),e("WEBGL_multisampled_render_to_texture"),e("WEBGL_render_shared_exponent")},get:function(n){let s=e(n);return s===null&&Ra("WebGLRenderer: "+n+" extension not supported."),s}}}function I1(i,t,e,n){let s={},r=new WeakMap,o=new FinalizationRegistry(p=>delete s[p]);function a(p){l(p.target)}function l(p){p.index!==null&&t.remove(p.index);for(let m in p.attributes)t.remove(p.attributes[m]);p.removeEventListener("dispose",a),delete s[p.id],o.unregister(p);let y=r.get(p);y&&(t.remove(y),r.delete(p)),n.releaseStatesOfGeometry(p),p.isInstancedBufferGeometry===!0&&delete p._maxInstanceCount,e.memory.geometries--}function c(p,y){return s[y.id]!==void 0||(y.addEventListener("dispose",a),s[y.id]=new WeakRef(y),o.register(y,y.id,y),e.memory.geometries++),y}function h(p){let y=p.attributes;for(let m in y)t.update(y[m],i.ARRAY_BUFFER)}function u(p){let y=p.index,m=p.attributes.position,g=0;if(m===void 0)return;let v=y!==null?y.array.length:m.array.length/3-1,E=m.count>=65535?Va:Ga,b=new E(Math.ceil(v/3)*6,1),C=b.array;if(y!==null){let _=y.array;g=y.version;for(let T=0,O=0;T<v;T+=3){let L=_[T+0],I=_[T+1],V=_[T+2];C[O++]=L,C[O++]=I,C[O++]=I,C[O++]=V,C[O++]=V,C[O++]=L}}else{g=m.version;for(let _=0,T=0;_<v;_+=3){let O=_+0,L=_+1,I=_+2;C[T++]=O,C[T++]=L,C[T++]=L,C[T++]=I,C[T++]=I,C[T++]=O}}b.version=g;let A=r.get(p);A&&t.remove(A),r.set(p,b)}function d(p){let y=r.get(p);if(y){let m=p.index;m!==null&&y.version<m.version&&u(p)}else u(p);return r.get(p)}function f(){for(let p in s){let y=s[p].deref();y!==void 0&&l(y)}}return{get:c,update:h,getWireframeAttribute:d,dispose:f}}function L1(i,t,e){let n;function s(u){n=u}let r,o;function a(u){r=u.type,o=u.bytesPerElement}function l(u,d){i.drawElements(n,d,r,u*o),e.update(d,n,1)}function c(u,d,f){f!==0&&(i.drawElementsInstanced(n,d,r,u*o,f),e.update(d,n,f))}function h(u,d,f){if(f===0)return;t.get("WEBGL_multi_draw").multiDrawElementsWEBGL(n,d,0,r,u,0,f);let y=0;for(let m=0;m<f;m++)y+=d[m];e.update(y,n,1)}this.setMode=s,this.setIndex=a,this.render=l,this.renderInstances=c,this.renderMultiDraw=h}function D1(i){let t={geometries:0,textures:0},e={frame:0,calls:0,triangles:0,points:0,lines:0};function n(r,o,a){switch(e.calls++,o){case i.TRIANGLES:e.triangles+=a*(r/3);break;case i.LINES:e.lines+=a*(r/2);break;case i.LINE_STRIP:e.lines+=a*(r-1);break;case i.LINE_LOOP:e.lines+=a*r;break;case i.POINTS:e.points+=a*r;break;default:le("WebGLInfo: Unknown draw mode:",o);break}}function s(){e.calls=0,e.triangles=0,e.points=0,e.lines=0}return{memory:t,render:e,programs:null,autoReset:!0,reset:s,update:n}}function N1(i,t,e){let n=new WeakMap,s=new nn;function r(o,a,l){let c=o.morphTargetInfluences,h=a.morphAttributes.position||a.morphAttributes.normal||a.morphAttributes.color,u=h!==void 0?h.length:0,d=n.get(a);if(d===void 0||d.count!==u){let O=function(){_.dispose(),n.delete(a),a.removeEventListener("dispose",O)};d!==void 0&&d.texture.dispose();let f=a.morphAttributes.position!==void 0,p=a.morphAttributes.normal!==void 0,y=a.morphAttributes.color!==void 0,m=a.morphAttributes.position||[],g=a.morphAttributes.normal||[],v=a.morphAttributes.color||[],E=0;f===!0&&(E=1),p===!0&&(E=2),y===!0&&(E=3);let b=a.attributes.position.count*E,C=1;b>t.maxTextureSize&&(C=Math.ceil(b/t.maxTextureSize),b=t.maxTextureSize);let A=new Float32Array(b*C*4*u),_=new Fa(A,b,C,u);_.type=Hi,_.needsUpdate=!0;let T=E*4;for(let L=0;L<u;L++){let I=m[L],V=g[L],W=v[L],D=b*C*4*L;for(let G=0;G<I.count;G++){let q=G*T;f===!0&&(s.fromBufferAttribute(I,G),A[D+q+0]=s.x,A[D+q+1]=s.y,A[D+q+2]=s.z,A[D+q+3]=0),p===!0&&(s.fromBufferAttribute(V,G),A[D+q+4]=s.x,A[D+q+5]=s.y,A[D+q+6]=s.z,A[D+q+7]=0),y===!0&&(s.fromBufferAttribute(W,G),A[D+q+8]=s.x,A[D+q+9]=s.y,A[D+q+10]=s.z,A[D+q+11]=W.itemSize===4?s.w:1)}}d={count:u,texture:_,size:new gt(b,C)},n.set(a,d),a.addEventListener("dispose",O)}if(o.isInstancedMesh===!0&&o.morphTexture!==null)l.getUniforms().setValue(i,"morphTexture",o.morphTexture,e);else{let f=0;for(let y=0;y<c.length;y++)f+=c[y];let p=a.morphTargetsRelative?1:1-f;l.getUniforms().setValue(i,"morphTargetBaseInfluence",p),l.getUniforms().setValue(i,"morphTargetInfluences",c)}l.getUniforms().setValue(i,"morphTargetsTexture",d.texture,e),l.getUniforms().setValue(i,"morphTargetsTextureSize",d.size)}return{update:r}}function U1(i,t,e,n,s){let r=new WeakMap;function o(c){let h=s.render.frame,u=c.geometry,d=t.get(c,u);if(r.get(d)!==h&&(t.update(d),r.set(d,h)),c.isInstancedMesh&&(c.hasEventListener("dispose",l)===!1&&c.addEventListener("dispose",l),r.get(c)!==h&&(e.update(c.instanceMatrix,i.ARRAY_BUFFER),c.instanceColor!==null&&e.update(c.instanceColor,i.ARRAY_BUFFER),r.set(c,h))),c.isSkinnedMesh){let f=c.skeleton;r.get(f)!==h&&(f.update(),r.set(f,h))}return d}function a(){r=new WeakMap}function l(c){let h=c.target;h.removeEventListener("dispose",l),n.releaseStatesOfObject(h),e.remove(h.instanceMatrix),h.instanceColor!==null&&e.remove(h.instanceColor)}return{update:o,dispose:a}}var k1={[Bf]:"LINEAR_TONE_MAPPING",[zf]:"REINHARD_TONE_MAPPING",[Gf]:"CINEON_TONE_MAPPING",[Vf]:"ACES_FILMIC_TONE_MAPPING",[Wf]:"AGX_TONE_MAPPING",[Xf]:"NEUTRAL_TONE_MAPPING",[Hf]:"CUSTOM_TONE_MAPPING"};function O1(i,t,e,n,s,r){let o=new fi(t,e,{type:i,depthBuffer:s,stencilBuffer:r,samples:n?4:0,storeMultisampledDepthBuffer:!1,storeMultisampledStencilBuffer:!1,resolveDepthBuffer:!1,resolveStencilBuffer:!1}),a=null,l=null,c=null,h=new Sn;h.setAttribute("position",new Ge([-1,3,0,-1,-1,0,3,-1,0],3)),h.setAttribute("uv",new Ge([0,2,0,0,2,0],2));let u=new xh({uniforms:{tDiffuse:{value:null}},vertexShader:`
			precision highp float;

			uniform mat4 modelViewMatrix;
			uniform mat4 projectionMatrix;

			attribute vec3 position;
			attribute vec2 uv;

			varying vec2 vUv;

			void main() {
				vUv = uv;
				gl_Position = projectionMatrix * modelViewMatrix * vec4( position, 1.0 );
			}`,fragmentShader:`
			precision highp float;

			uniform sampler2D tDiffuse;

			varying vec2 vUv;

			#include <tonemapping_pars_fragment>
			#include <colorspace_pars_fragment>

			void main() {
				gl_FragColor = texture2D( tDiffuse, vUv );

				#ifdef LINEAR_TONE_MAPPING
					gl_FragColor.rgb = LinearToneMapping( gl_FragColor.rgb );
				#elif defined( REINHARD_TONE_MAPPING )
					gl_FragColor.rgb = ReinhardToneMapping( gl_FragColor.rgb );
				#elif defined( CINEON_TONE_MAPPING )
					gl_FragColor.rgb = CineonToneMapping( gl_FragColor.rgb );
				#elif defined( ACES_FILMIC_TONE_MAPPING )
					gl_FragColor.rgb = ACESFilmicToneMapping( gl_FragColor.rgb );
				#elif defined( AGX_TONE_MAPPING )
					gl_FragColor.rgb = AgXToneMapping( gl_FragColor.rgb );
				#elif defined( NEUTRAL_TONE_MAPPING )
					gl_FragColor.rgb = NeutralToneMapping( gl_FragColor.rgb );
				#elif defined( CUSTOM_TONE_MAPPING )
					gl_FragColor.rgb = CustomToneMapping( gl_FragColor.rgb );
				#endif

				#ifdef SRGB_TRANSFER
					gl_FragColor = sRGBTransferOETF( gl_FragColor );
				#endif
			}`,depthTest:!1,depthWrite:!1}),d=new kn(h,u),f=new Gi(-1,1,1,-1,0,1),p=null,y=null,m=!1,g,v=null,E=[],b=!1;this.setSize=function(C,A){o.setSize(C,A),a!==null&&a.setSize(C,A),l!==null&&l.setSize(C,A);for(let _=0;_<E.length;_++){let T=E[_];T.setSize&&T.setSize(C,A)}},this.setEffects=function(C){E=C,b=E.length>0&&E[0].isRenderPass===!0;let A=o.width,_=o.height;E.length>0&&a===null&&(a=new fi(A,_,{type:Wi,depthBuffer:!1,stencilBuffer:!1}),l=new fi(A,_,{type:Wi,depthBuffer:!1,stencilBuffer:!1}));let T=s===!0&&E.some(O=>O.needsDepthTexture===!0);T!==(o.depthTexture!==null)&&(T===!0&&c===null&&(c=new Ds(A,_),r===!0&&(c.format=ks,c.type=Ir)),o.dispose(),o.depthTexture=T?c:null,o.resolveDepthBuffer=T,o.storeMultisampledDepthBuffer=T);for(let O=0;O<E.length;O++){let L=E[O];L.setSize&&L.setSize(A,_),T&&L.needsDepthTexture===!0&&L.setDepthTexture&&L.setDepthTexture(c)}},this.begin=function(C,A){if(m||C.toneMapping===as&&E.length===0)return!1;if(v=A,A!==null){let _=A.width,T=A.height;(o.width!==_||o.height!==T)&&this.setSize(_,T)}return b===!1&&C.setRenderTarget(o),g=C.toneMapping,C.toneMapping=as,!0},this.hasRenderPass=function(){return b},this.end=function(C,A){C.toneMapping=g,m=!0;let _=o,T=a;for(let O=0;O<E.length;O++){let L=E[O];L.enabled!==!1&&(L.render(C,T,_,A),L.needsSwap!==!1&&(_=T,T=T===a?l:a))}if(p!==C.outputColorSpace||y!==C.toneMapping){p=C.outputColorSpace,y=C.toneMapping,u.defines={},Me.getTransfer(p)===ke&&(u.defines.SRGB_TRANSFER="");let O=k1[y];O&&(u.defines[O]=""),u.needsUpdate=!0}u.uniforms.tDiffuse.value=_.texture,C.setRenderTarget(v),C.render(d,f),v=null,m=!1},this.isCompositing=function(){return m},this.dispose=function(){o.dispose(),a!==null&&a.dispose(),l!==null&&l.dispose(),h.dispose(),u.dispose()}}var ty=new Zn,ey=new Ds(1,1),ny=new Xa(1),iy=new Fa,sy=new hh,ry=new Wa,D_=[],N_=[],U_=new Float32Array(16),k_=new Float32Array(9),O_=new Float32Array(4);function Zo(i,t,e){let n=i[0];if(n<=0||n>0)return i;let s=t*e,r=D_[s];if(r===void 0&&(r=new Float32Array(s),D_[s]=r),t!==0){n.toArray(r,0);for(let o=1,a=0;o!==t;++o)a+=e,i[o].toArray(r,a)}return r}function Mn(i,t){if(i.length!==t.length)return!1;for(let e=0,n=i.length;e<n;e++)if(i[e]!==t[e])return!1;return!0}function wn(i,t){for(let e=0,n=t.length;e<n;e++)i[e]=t[e]}function wu(i,t){let e=N_[t];e===void 0&&(e=new Int32Array(t),N_[t]=e);for(let n=0;n!==t;++n)e[n]=i.allocateTextureUnit();return e}function F1(i,t){let e=this.cache;e[0]!==t&&(i.uniform1f(this.addr,t),e[0]=t)}function B1(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y)&&(i.uniform2f(this.addr,t.x,t.y),e[0]=t.x,e[1]=t.y);else{if(Mn(e,t))return;i.uniform2fv(this.addr,t),wn(e,t)}}function z1(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z)&&(i.uniform3f(this.addr,t.x,t.y,t.z),e[0]=t.x,e[1]=t.y,e[2]=t.z);else if(t.r!==void 0)(e[0]!==t.r||e[1]!==t.g||e[2]!==t.b)&&(i.uniform3f(this.addr,t.r,t.g,t.b),e[0]=t.r,e[1]=t.g,e[2]=t.b);else{if(Mn(e,t))return;i.uniform3fv(this.addr,t),wn(e,t)}}function G1(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z||e[3]!==t.w)&&(i.uniform4f(this.addr,t.x,t.y,t.z,t.w),e[0]=t.x,e[1]=t.y,e[2]=t.z,e[3]=t.w);else{if(Mn(e,t))return;i.uniform4fv(this.addr,t),wn(e,t)}}function V1(i,t){let e=this.cache,n=t.elements;if(n===void 0){if(Mn(e,t))return;i.uniformMatrix2fv(this.addr,!1,t),wn(e,t)}else{if(Mn(e,n))return;O_.set(n),i.uniformMatrix2fv(this.addr,!1,O_),wn(e,n)}}function H1(i,t){let e=this.cache,n=t.elements;if(n===void 0){if(Mn(e,t))return;i.uniformMatrix3fv(this.addr,!1,t),wn(e,t)}else{if(Mn(e,n))return;k_.set(n),i.uniformMatrix3fv(this.addr,!1,k_),wn(e,n)}}function W1(i,t){let e=this.cache,n=t.elements;if(n===void 0){if(Mn(e,t))return;i.uniformMatrix4fv(this.addr,!1,t),wn(e,t)}else{if(Mn(e,n))return;U_.set(n),i.uniformMatrix4fv(this.addr,!1,U_),wn(e,n)}}function X1(i,t){let e=this.cache;e[0]!==t&&(i.uniform1i(this.addr,t),e[0]=t)}function $1(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y)&&(i.uniform2i(this.addr,t.x,t.y),e[0]=t.x,e[1]=t.y);else{if(Mn(e,t))return;i.uniform2iv(this.addr,t),wn(e,t)}}function q1(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z)&&(i.uniform3i(this.addr,t.x,t.y,t.z),e[0]=t.x,e[1]=t.y,e[2]=t.z);else{if(Mn(e,t))return;i.uniform3iv(this.addr,t),wn(e,t)}}function Y1(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z||e[3]!==t.w)&&(i.uniform4i(this.addr,t.x,t.y,t.z,t.w),e[0]=t.x,e[1]=t.y,e[2]=t.z,e[3]=t.w);else{if(Mn(e,t))return;i.uniform4iv(this.addr,t),wn(e,t)}}function Z1(i,t){let e=this.cache;e[0]!==t&&(i.uniform1ui(this.addr,t),e[0]=t)}function K1(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y)&&(i.uniform2ui(this.addr,t.x,t.y),e[0]=t.x,e[1]=t.y);else{if(Mn(e,t))return;i.uniform2uiv(this.addr,t),wn(e,t)}}function J1(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z)&&(i.uniform3ui(this.addr,t.x,t.y,t.z),e[0]=t.x,e[1]=t.y,e[2]=t.z);else{if(Mn(e,t))return;i.uniform3uiv(this.addr,t),wn(e,t)}}function j1(i,t){let e=this.cache;if(t.x!==void 0)(e[0]!==t.x||e[1]!==t.y||e[2]!==t.z||e[3]!==t.w)&&(i.uniform4ui(this.addr,t.x,t.y,t.z,t.w),e[0]=t.x,e[1]=t.y,e[2]=t.z,e[3]=t.w);else{if(Mn(e,t))return;i.uniform4uiv(this.addr,t),wn(e,t)}}function Tu(i){return i.version===0&&(i.compareFunction=np,i.needsUpdate=!0),i}function Q1(i,t,e){let n=this.cache,s=e.allocateTextureUnit();n[0]!==s&&(i.uniform1i(this.addr,s),n[0]=s);let r;this.type===i.SAMPLER_2D_SHADOW?r=Tu(ey):r=ty,e.setTexture2D(t||r,s)}function tE(i,t,e){let n=this.cache,s=e.allocateTextureUnit();n[0]!==s&&(i.uniform1i(this.addr,s),n[0]=s),e.setTexture3D(t||sy,s)}function eE(i,t,e){let n=this.cache,s=e.allocateTextureUnit();n[0]!==s&&(i.uniform1i(this.addr,s),n[0]=s);let r;this.type===i.SAMPLER_CUBE_SHADOW?r=Tu(ny):r=ry,e.setTextureCube(t||r,s)}function nE(i,t,e){let n=this.cache,s=e.allocateTextureUnit();n[0]!==s&&(i.uniform1i(this.addr,s),n[0]=s),e.setTexture2DArray(t||iy,s)}function iE(i){switch(i){case 5126:return F1;case 35664:return B1;case 35665:return z1;case 35666:return G1;case 35674:return V1;case 35675:return H1;case 35676:return W1;case 5124:case 35670:return X1;case 35667:case 35671:return $1;case 35668:case 35672:return q1;case 35669:case 35673:return Y1;case 5125:return Z1;case 36294:return K1;case 36295:return J1;case 36296:return j1;case 35678:case 36198:case 36298:case 36306:case 35682:return Q1;case 35679:case 36299:case 36307:return tE;case 35680:case 36300:case 36308:case 36293:return eE;case 36289:case 36303:case 36311:case 36292:return nE}}function sE(i,t){i.uniform1fv(this.addr,t)}function rE(i,t){let e=Zo(t,this.size,2);i.uniform2fv(this.addr,e)}function oE(i,t){let e=Zo(t,this.size,3);i.uniform3fv(this.addr,e)}function aE(i,t){let e=Zo(t,this.size,4);i.uniform4fv(this.addr,e)}function lE(i,t){let e=Zo(t,this.size,4);i.uniformMatrix2fv(this.addr,!1,e)}function cE(i,t){let e=Zo(t,this.size,9);i.uniformMatrix3fv(this.addr,!1,e)}function hE(i,t){let e=Zo(t,this.size,16);i.uniformMatrix4fv(this.addr,!1,e)}function uE(i,t){i.uniform1iv(this.addr,t)}function dE(i,t){i.uniform2iv(this.addr,t)}function fE(i,t){i.uniform3iv(this.addr,t)}function pE(i,t){i.uniform4iv(this.addr,t)}function mE(i,t){i.uniform1uiv(this.addr,t)}function gE(i,t){i.uniform2uiv(this.addr,t)}function _E(i,t){i.uniform3uiv(this.addr,t)}function yE(i,t){i.uniform4uiv(this.addr,t)}function xE(i,t,e){let n=this.cache,s=t.length,r=wu(e,s);Mn(n,r)||(i.uniform1iv(this.addr,r),wn(n,r));let o;this.type===i.SAMPLER_2D_SHADOW?o=Tu(ey):o=ty;for(let a=0;a!==s;++a)e.setTexture2D(t[a]||o,r[a])}function vE(i,t,e){let n=this.cache,s=t.length,r=wu(e,s);Mn(n,r)||(i.uniform1iv(this.addr,r),wn(n,r));for(let o=0;o!==s;++o)e.setTexture3D(t[o]||sy,r[o])}function bE(i,t,e){let n=this.cache,s=t.length,r=wu(e,s);Mn(n,r)||(i.uniform1iv(this.addr,r),wn(n,r));let o;this.type===i.SAMPLER_CUBE_SHADOW?o=Tu(ny):o=ry;for(let a=0;a!==s;++a)e.setTextureCube(t[a]||o,r[a])}function SE(i,t,e){let n=this.cache,s=t.length,r=wu(e,s);Mn(n,r)||(i.uniform1iv(this.addr,r),wn(n,r));for(let o=0;o!==s;++o)e.setTexture2DArray(t[o]||iy,r[o])}function ME(i){switch(i){case 5126:return sE;case 35664:return rE;case 35665:return oE;case 35666:return aE;case 35674:return lE;case 35675:return cE;case 35676:return hE;case 5124:case 35670:return uE;case 35667:case 35671:return dE;case 35668:case 35672:return fE;case 35669:case 35673:return pE;case 5125:return mE;case 36294:return gE;case 36295:return _E;case 36296:return yE;case 35678:case 36198:case 36298:case 36306:case 35682:return xE;case 35679:case 36299:case 36307:return vE;case 35680:case 36300:case 36308:case 36293:return bE;case 36289:case 36303:case 36311:case 36292:return SE}}var mp=class{constructor(t,e,n){this.id=t,this.addr=n,this.cache=[],this.type=e.type,this.setValue=iE(e.type)}},gp=class{constructor(t,e,n){this.id=t,this.addr=n,this.cache=[],this.type=e.type,this.size=e.size,this.setValue=ME(e.type)}},_p=class{constructor(t){this.id=t,this.seq=[],this.map={}}setValue(t,e,n){let s=this.seq;for(let r=0,o=s.length;r!==o;++r){let a=s[r];a.setValue(t,e[a.id],n)}}},fp=/(\w+)(\])?(\[|\.)?/g;function F_(i,t){i.seq.push(t),i.map[t.id]=t}function wE(i,t,e){let n=i.name,s=n.length;for(fp.lastIndex=0;;){let r=fp.exec(n),o=fp.lastIndex,a=r[1],l=r[2]==="]",c=r[3];if(l&&(a=a|0),c===void 0||c==="["&&o+2===s){F_(e,c===void 0?new mp(a,i,t):new gp(a,i,t));break}else{let u=e.map[a];u===void 0&&(u=new _p(a),F_(e,u)),e=u}}}var Yo=class{constructor(t,e){this.seq=[],this.map={};let n=t.getProgramParameter(e,t.ACTIVE_UNIFORMS);for(let o=0;o<n;++o){let a=t.getActiveUniform(e,o),l=t.getUniformLocation(e,a.name);wE(a,l,this)}let s=[],r=[];for(let o of this.seq)o.type===t.SAMPLER_2D_SHADOW||o.type===t.SAMPLER_CUBE_SHADOW||o.type===t.SAMPLER_2D_ARRAY_SHADOW?s.push(o):r.push(o);s.length>0&&(this.seq=s.concat(r))}setValue(t,e,n,s){let r=this.map[e];r!==void 0&&r.setValue(t,n,s)}setOptional(t,e,n){let s=e[n];s!==void 0&&this.setValue(t,n,s)}static upload(t,e,n,s){for(let r=0,o=e.length;r!==o;++r){let a=e[r],l=n[a.id];l.needsUpdate!==!1&&a.setValue(t,l.value,s)}}static seqWithValue(t,e){let n=[];for(let s=0,r=t.length;s!==r;++s){let o=t[s];o.id in e&&n.push(o)}return n}};function B_(i,t,e){let n=i.createShader(t);return i.shaderSource(n,e),i.compileShader(n),n}var TE=37297,EE=0;function AE(i,t){let e=i.split(`
`),n=[],s=Math.max(t-6,0),r=Math.min(t+6,e.length);for(let o=s;o<r;o++){let a=o+1;n.push(`${a===t?">":" "} ${a}: ${e[o]}`)}return n.join(`
`)}var z_=new de;function CE(i){Me._getMatrix(z_,Me.workingColorSpace,i);let t=`mat3( ${z_.elements.map(e=>e.toFixed(4))} )`;switch(Me.getTransfer(i)){case Ua:return[t,"LinearTransferOETF"];case ke:return[t,"sRGBTransferOETF"];default:return ee("WebGLProgram: Unsupported color space: ",i),[t,"LinearTransferOETF"]}}function G_(i,t,e){let n=i.getShaderParameter(t,i.COMPILE_STATUS),r=(i.getShaderInfoLog(t)||"").trim();if(n&&r==="")return"";let o=/ERROR: 0:(\d+)/.exec(r);if(o){let a=parseInt(o[1]);return e.toUpperCase()+`

`+r+`

`+AE(i.getShaderSource(t),a)}else return r}function RE(i,t){let e=CE(t);return[`vec4 ${i}( vec4 value ) {`,`	return ${e[1]}( vec4( ${e[0]} * value.rgb, value.a ) );`,"}"].join(`
`)}var PE={[Bf]:"Linear",[zf]:"Reinhard",[Gf]:"Cineon",[Vf]:"ACESFilmic",[Wf]:"AgX",[Xf]:"Neutral",[Hf]:"Custom"};function IE(i,t){let e=PE[t];return e===void 0?(ee("WebGLProgram: Unsupported toneMapping:",t),"vec3 "+i+"( vec3 color ) { return LinearToneMapping( color ); }"):"vec3 "+i+"( vec3 color ) { return "+e+"ToneMapping( color ); }"}var bu=new B;function LE(){Me.getLuminanceCoefficients(bu);let i=bu.x.toFixed(4),t=bu.y.toFixed(4),e=bu.z.toFixed(4);return["float luminance( const in vec3 rgb ) {",`	const vec3 weights = vec3( ${i}, ${t}, ${e} );`,"	return dot( weights, rgb );","}"].join(`
`)}function DE(i){return[i.extensionClipCullDistance?"#extension GL_ANGLE_clip_cull_distance : require":"",i.extensionMultiDraw?"#extension GL_ANGLE_multi_draw : require":""].filter(Sl).join(`
`)}function NE(i){let t=[];for(let e in i){let n=i[e];n!==!1&&t.push("#define "+e+" "+n)}return t.join(`
`)}function UE(i,t){let e={},n=i.getProgramParameter(t,i.ACTIVE_ATTRIBUTES);for(let s=0;s<n;s++){let r=i.getActiveAttrib(t,s),o=r.name,a=1;r.type===i.FLOAT_MAT2&&(a=2),r.type===i.FLOAT_MAT3&&(a=3),r.type===i.FLOAT_MAT4&&(a=4),e[o]={type:r.type,location:i.getAttribLocation(t,o),locationSize:a}}return e}function Sl(i){return i!==""}function V_(i,t){let e=t.numSpotLightShadows+t.numSpotLightMaps-t.numSpotLightShadowsWithMaps;return i.replace(/NUM_SUN_LIGHTS/g,t.numSunLights).replace(/NUM_DIR_LIGHTS/g,t.numDirLights).replace(/NUM_SPOT_LIGHTS/g,t.numSpotLights).replace(/NUM_SPOT_LIGHT_MAPS/g,t.numSpotLightMaps).replace(/NUM_SPOT_LIGHT_COORDS/g,e).replace(/NUM_RECT_AREA_LIGHTS/g,t.numRectAreaLights).replace(/NUM_POINT_LIGHTS/g,t.numPointLights).replace(/NUM_HEMI_LIGHTS/g,t.numHemiLights).replace(/NUM_SUN_LIGHT_SHADOWS/g,t.numSunLightShadows).replace(/NUM_DIR_LIGHT_SHADOWS/g,t.numDirLightShadows).replace(/NUM_SPOT_LIGHT_SHADOWS_WITH_MAPS/g,t.numSpotLightShadowsWithMaps).replace(/NUM_SPOT_LIGHT_SHADOWS/g,t.numSpotLightShadows).replace(/NUM_POINT_LIGHT_SHADOWS/g,t.numPointLightShadows).replace(/NUM_LIGHT_PROBE_GRIDS/g,t.numLightProbeGrids)}function H_(i,t){return i.replace(/NUM_CLIPPING_PLANES/g,t.numClippingPlanes).replace(/UNION_CLIPPING_PLANES/g,t.numClippingPlanes-t.numClipIntersection)}var kE=/^[ \t]*#include +<([\w\d./]+)>/gm;function yp(i){return i.replace(kE,OE)}function OE(i,t){let e=ve[t];if(e===void 0)throw new Error("THREE.WebGLProgram: Can not resolve #include <"+t+">");return yp(e)}var FE=/#pragma unroll_loop_start\s+for\s*\(\s*int\s+i\s*=\s*(\d+)\s*;\s*i\s*<\s*(\d+)\s*;\s*i\s*\+\+\s*\)\s*{([\s\S]+?)}\s+#pragma unroll_loop_end/g;function W_(i){return i.replace(FE,BE)}function BE(i,t,e,n){let s="";for(let r=parseInt(t);r<parseInt(e);r++)s+=n.replace(/\[\s*i\s*\]/g,"[ "+r+" ]").replace(/UNROLLED_LOOP_INDEX/g,r);return s}function X_(i){let t=`precision ${i.precision} float;
	precision ${i.precision} int;
	precision ${i.precision} sampler2D;
	precision ${i.precision} samplerCube;
	precision ${i.precision} sampler3D;
	precision ${i.precision} sampler2DArray;
	precision ${i.precision} sampler2DShadow;
	precision ${i.precision} samplerCubeShadow;
	precision ${i.precision} sampler2DArrayShadow;
	precision ${i.precision} isampler2D;
	precision ${i.precision} isampler3D;
	precision ${i.precision} isamplerCube;
	precision ${i.precision} isampler2DArray;
	precision ${i.precision} usampler2D;
	precision ${i.precision} usampler3D;
	precision ${i.precision} usamplerCube;
	precision ${i.precision} usampler2DArray;
	`;return i.precision==="highp"?t+=`
#define HIGH_PRECISION`:i.precision==="mediump"?t+=`
#define MEDIUM_PRECISION`:i.precision==="lowp"&&(t+=`
#define LOW_PRECISION`),t}var zE={[hl]:"SHADOWMAP_TYPE_PCF",[Ho]:"SHADOWMAP_TYPE_VSM"};function GE(i){return zE[i.shadowMapType]||"SHADOWMAP_TYPE_BASIC"}var VE={[Xo]:"ENVMAP_MODE_REFRACTION"};function HE(i){return i.envMap===!1?"ENVMAP_MODE_REFLECTION":VE[i.envMapMode]||"ENVMAP_MODE_REFLECTION"}var WE={[Ff]:"ENVMAP_BLENDING_MULTIPLY",[i_]:"ENVMAP_BLENDING_MIX",[s_]:"ENVMAP_BLENDING_ADD"};function XE(i){return i.envMap===!1?"ENVMAP_BLENDING_NONE":WE[i.combine]||"ENVMAP_BLENDING_NONE"}function $E(i,t,e,n){let s=i.getContext(),r=e.defines,o=e.vertexShader,a=e.fragmentShader,l=GE(e),c=e.envMapPMREM===!0?"ENVMAP_TYPE_PMREM":"ENVMAP_TYPE_CUBE",h=HE(e),u=XE(e),d=DE(e),f=NE(r),p=s.createProgram(),y,m,g=e.glslVersion?"#version "+e.glslVersion+`
`:"";e.isRawShaderMaterial?(y=["#define SHADER_TYPE "+e.shaderType,"#define SHADER_NAME "+e.shaderName,f].filter(Sl).join(`
`),y.length>0&&(y+=`
`),m=["#define SHADER_TYPE "+e.shaderType,"#define SHADER_NAME "+e.shaderName,f].filter(Sl).join(`
`),m.length>0&&(m+=`
`)):(y=[X_(e),"#define SHADER_TYPE "+e.shaderType,"#define SHADER_NAME "+e.shaderName,f,e.extensionClipCullDistance?"#define USE_CLIP_DISTANCE":"",e.batching?"#define USE_BATCHING":"",e.batchingColor?"#define USE_BATCHING_COLOR":"",e.instancing?"#define USE_INSTANCING":"",e.instancingColor?"#define USE_INSTANCING_COLOR":"",e.instancingMorph?"#define USE_INSTANCING_MORPH":"",e.useFog&&e.fog?"#define USE_FOG":"",e.useFog&&e.fogExp2?"#define FOG_EXP2":"",e.map?"#define USE_MAP":"",e.envMap?"#define USE_ENVMAP":"",e.envMap?"#define "+h:"",e.lightMap?"#define USE_LIGHTMAP":"",e.aoMap?"#define USE_AOMAP":"",e.bumpMap?"#define USE_BUMPMAP":"",e.normalMap?"#define USE_NORMALMAP":"",e.normalMapObjectSpace?"#define USE_NORMALMAP_OBJECTSPACE":"",e.normalMapTangentSpace?"#define USE_NORMALMAP_TANGENTSPACE":"",e.displacementMap?"#define USE_DISPLACEMENTMAP":"",e.emissiveMap?"#define USE_EMISSIVEMAP":"",e.anisotropy?"#define USE_ANISOTROPY":"",e.anisotropyMap?"#define USE_ANISOTROPYMAP":"",e.clearcoatMap?"#define USE_CLEARCOATMAP":"",e.clearcoatRoughnessMap?"#define USE_CLEARCOAT_ROUGHNESSMAP":"",e.clearcoatNormalMap?"#define USE_CLEARCOAT_NORMALMAP":"",e.diffuseRoughnessMap?"#define USE_DIFFUSE_ROUGHNESSMAP":"",e.iridescenceMap?"#define USE_IRIDESCENCEMAP":"",e.iridescenceThicknessMap?"#define USE_IRIDESCENCE_THICKNESSMAP":"",e.specularMap?"#define USE_SPECULARMAP":"",e.specularColorMap?"#define USE_SPECULAR_COLORMAP":"",e.specularIntensityMap?"#define USE_SPECULAR_INTENSITYMAP":"",e.roughnessMap?"#define USE_ROUGHNESSMAP":"",e.metalnessMap?"#define USE_METALNESSMAP":"",e.alphaMap?"#define USE_ALPHAMAP":"",e.alphaHash?"#define USE_ALPHAHASH":"",e.transmission?"#define USE_TRANSMISSION":"",e.transmissionMap?"#define USE_TRANSMISSIONMAP":"",e.thicknessMap?"#define USE_THICKNESSMAP":"",e.sheenColorMap?"#define USE_SHEEN_COLORMAP":"",e.sheenRoughnessMap?"#define USE_SHEEN_ROUGHNESSMAP":"",e.mapUv?"#define MAP_UV "+e.mapUv:"",e.alphaMapUv?"#define ALPHAMAP_UV "+e.alphaMapUv:"",e.lightMapUv?"#define LIGHTMAP_UV "+e.lightMapUv:"",e.aoMapUv?"#define AOMAP_UV "+e.aoMapUv:"",e.emissiveMapUv?"#define EMISSIVEMAP_UV "+e.emissiveMapUv:"",e.bumpMapUv?"#define BUMPMAP_UV "+e.bumpMapUv:"",e.normalMapUv?"#define NORMALMAP_UV "+e.normalMapUv:"",e.displacementMapUv?"#define DISPLACEMENTMAP_UV "+e.displacementMapUv:"",e.metalnessMapUv?"#define METALNESSMAP_UV "+e.metalnessMapUv:"",e.roughnessMapUv?"#define ROUGHNESSMAP_UV "+e.roughnessMapUv:"",e.anisotropyMapUv?"#define ANISOTROPYMAP_UV "+e.anisotropyMapUv:"",e.clearcoatMapUv?"#define CLEARCOATMAP_UV "+e.clearcoatMapUv:"",e.clearcoatNormalMapUv?"#define CLEARCOAT_NORMALMAP_UV "+e.clearcoatNormalMapUv:"",e.clearcoatRoughnessMapUv?"#define CLEARCOAT_ROUGHNESSMAP_UV "+e.clearcoatRoughnessMapUv:"",e.diffuseRoughnessMapUv?"#define DIFFUSE_ROUGHNESSMAP_UV "+e.diffuseRoughnessMapUv:"",e.iridescenceMapUv?"#define IRIDESCENCEMAP_UV "+e.iridescenceMapUv:"",e.iridescenceThicknessMapUv?"#define IRIDESCENCE_THICKNESSMAP_UV "+e.iridescenceThicknessMapUv:"",e.sheenColorMapUv?"#define SHEEN_COLORMAP_UV "+e.sheenColorMapUv:"",e.sheenRoughnessMapUv?"#define SHEEN_ROUGHNESSMAP_UV "+e.sheenRoughnessMapUv:"",e.specularMapUv?"#define SPECULARMAP_UV "+e.specularMapUv:"",e.specularColorMapUv?"#define SPECULAR_COLORMAP_UV "+e.specularColorMapUv:"",e.specularIntensityMapUv?"#define SPECULAR_INTENSITYMAP_UV "+e.specularIntensityMapUv:"",e.transmissionMapUv?"#define TRANSMISSIONMAP_UV "+e.transmissionMapUv:"",e.thicknessMapUv?"#define THICKNESSMAP_UV "+e.thicknessMapUv:"",e.vertexTangents&&e.flatShading===!1?"#define USE_TANGENT":"",e.vertexNormals?"#define HAS_NORMAL":"",e.vertexColors?"#define USE_COLOR":"",e.vertexAlphas?"#define USE_COLOR_ALPHA":"",e.vertexUv1s?"#define USE_UV1":"",e.vertexUv2s?"#define USE_UV2":"",e.vertexUv3s?"#define USE_UV3":"",e.pointsUvs?"#define USE_POINTS_UV":"",e.flatShading?"#define FLAT_SHADED":"",e.skinning?"#define USE_SKINNING":"",e.morphTargets?"#define USE_MORPHTARGETS":"",e.morphNormals&&e.flatShading===!1?"#define USE_MORPHNORMALS":"",e.morphColors?"#define USE_MORPHCOLORS":"",e.morphTargetsCount>0?"#define MORPHTARGETS_TEXTURE_STRIDE "+e.morphTextureStride:"",e.morphTargetsCount>0?"#define MORPHTARGETS_COUNT "+e.morphTargetsCount:"",e.doubleSided?"#define DOUBLE_SIDED":"",e.flipSided?"#define FLIP_SIDED":"",e.shadowMapEnabled?"#define USE_SHADOWMAP":"",e.shadowMapEnabled?"#define "+l:"",e.sizeAttenuation?"#define USE_SIZEATTENUATION":"",e.numLightProbes>0?"#define USE_LIGHT_PROBES":"",e.logarithmicDepthBuffer?"#define USE_LOGARITHMIC_DEPTH_BUFFER":"",e.reversedDepthBuffer?"#define USE_REVERSED_DEPTH_BUFFER":"","uniform mat4 modelMatrix;","uniform mat4 modelViewMatrix;","uniform mat4 projectionMatrix;","uniform mat4 viewMatrix;","uniform mat3 normalMatrix;","uniform vec3 cameraPosition;","uniform bool isOrthographic;","#ifdef USE_INSTANCING","	attribute mat4 instanceMatrix;","#endif","#ifdef USE_INSTANCING_COLOR","	attribute vec3 instanceColor;","#endif","#ifdef USE_INSTANCING_MORPH","	uniform sampler2D morphTexture;","#endif","attribute vec3 position;","attribute vec3 normal;","attribute vec2 uv;","#ifdef USE_UV1","	attribute vec2 uv1;","#endif","#ifdef USE_UV2","	attribute vec2 uv2;","#endif","#ifdef USE_UV3","	attribute vec2 uv3;","#endif","#ifdef USE_TANGENT","	attribute vec4 tangent;","#endif","#if defined( USE_COLOR_ALPHA )","	attribute vec4 color;","#elif defined( USE_COLOR )","	attribute vec3 color;","#endif","#ifdef USE_SKINNING","	attribute vec4 skinIndex;","	attribute vec4 skinWeight;","#endif",`
`].filter(Sl).join(`
`),m=[X_(e),"#define SHADER_TYPE "+e.shaderType,"#define SHADER_NAME "+e.shaderName,f,e.useFog&&e.fog?"#define USE_FOG":"",e.useFog&&e.fogExp2?"#define FOG_EXP2":"",e.alphaToCoverage?"#define ALPHA_TO_COVERAGE":"",e.map?"#define USE_MAP":"",e.matcap?"#define USE_MATCAP":"",e.envMap?"#define USE_ENVMAP":"",e.envMap?"#define "+c:"",e.envMap?"#define "+h:"",e.envMap?"#define "+u:"",e.envMapPMREM?"#define ENVMAP_MAX_LOD "+e.envMapMaxLod+".0":"",e.envMapPMREM?"#define ENVMAP_SIZE "+e.envMapSize+".0":"",e.lightMap?"#define USE_LIGHTMAP":"",e.aoMap?"#define USE_AOMAP":"",e.bumpMap?"#define USE_BUMPMAP":"",e.normalMap?"#define USE_NORMALMAP":"",e.normalMapObjectSpace?"#define USE_NORMALMAP_OBJECTSPACE":"",e.normalMapTangentSpace?"#define USE_NORMALMAP_TANGENTSPACE":"",e.packedNormalMap?"#define USE_PACKED_NORMALMAP":"",e.emissiveMap?"#define USE_EMISSIVEMAP":"",e.anisotropy?"#define USE_ANISOTROPY":"",e.anisotropyMap?"#define USE_ANISOTROPYMAP":"",e.clearcoat?"#define USE_CLEARCOAT":"",e.clearcoatMap?"#define USE_CLEARCOATMAP":"",e.clearcoatRoughnessMap?"#define USE_CLEARCOAT_ROUGHNESSMAP":"",e.clearcoatNormalMap?"#define USE_CLEARCOAT_NORMALMAP":"",e.diffuseRoughness?"#define USE_DIFFUSE_ROUGHNESS":"",e.diffuseRoughnessMap?"#define USE_DIFFUSE_ROUGHNESSMAP":"",e.dispersion?"#define USE_DISPERSION":"",e.retroreflection?"#define USE_RETROREFLECTION":"",e.iridescence?"#define USE_IRIDESCENCE":"",e.iridescenceMap?"#define USE_IRIDESCENCEMAP":"",e.iridescenceThicknessMap?"#define USE_IRIDESCENCE_THICKNESSMAP":"",e.specularMap?"#define USE_SPECULARMAP":"",e.specularColorMap?"#define USE_SPECULAR_COLORMAP":"",e.specularIntensityMap?"#define USE_SPECULAR_INTENSITYMAP":"",e.roughnessMap?"#define USE_ROUGHNESSMAP":"",e.metalnessMap?"#define USE_METALNESSMAP":"",e.alphaMap?"#define USE_ALPHAMAP":"",e.alphaTest?"#define USE_ALPHATEST":"",e.alphaHash?"#define USE_ALPHAHASH":"",e.sheen?"#define USE_SHEEN":"",e.sheenColorMap?"#define USE_SHEEN_COLORMAP":"",e.sheenRoughnessMap?"#define USE_SHEEN_ROUGHNESSMAP":"",e.transmission?"#define USE_TRANSMISSION":"",e.transmissionMap?"#define USE_TRANSMISSIONMAP":"",e.thicknessMap?"#define USE_THICKNESSMAP":"",e.vertexTangents&&e.flatShading===!1?"#define USE_TANGENT":"",e.vertexColors||e.instancingColor?"#define USE_COLOR":"",e.vertexAlphas||e.batchingColor?"#define USE_COLOR_ALPHA":"",e.vertexUv1s?"#define USE_UV1":"",e.vertexUv2s?"#define USE_UV2":"",e.vertexUv3s?"#define USE_UV3":"",e.pointsUvs?"#define USE_POINTS_UV":"",e.gradientMap?"#define USE_GRADIENTMAP":"",e.flatShading?"#define FLAT_SHADED":"",e.doubleSided?"#define DOUBLE_SIDED":"",e.flipSided?"#define FLIP_SIDED":"",e.shadowMapEnabled?"#define USE_SHADOWMAP":"",e.shadowMapEnabled?"#define "+l:"",e.premultipliedAlpha?"#define PREMULTIPLIED_ALPHA":"",e.numLightProbes>0?"#define USE_LIGHT_PROBES":"",e.decodeVideoTexture?"#define DECODE_VIDEO_TEXTURE":"",e.decodeVideoTextureEmissive?"#define DECODE_VIDEO_TEXTURE_EMISSIVE":"",e.logarithmicDepthBuffer?"#define USE_LOGARITHMIC_DEPTH_BUFFER":"",e.reversedDepthBuffer?"#define USE_REVERSED_DEPTH_BUFFER":"","uniform mat4 viewMatrix;","uniform vec3 cameraPosition;","uniform bool isOrthographic;",e.toneMapping!==as?"#define TONE_MAPPING":"",e.toneMapping!==as?ve.tonemapping_pars_fragment:"",e.toneMapping!==as?IE("toneMapping",e.toneMapping):"",e.dithering?"#define DITHERING":"",e.opaque?"#define OPAQUE":"",ve.colorspace_pars_fragment,RE("linearToOutputTexel",e.outputColorSpace),LE(),e.useDepthPacking?"#define DEPTH_PACKING "+e.depthPacking:"",`
`].filter(Sl).join(`
`)),o=yp(o),o=V_(o,e),o=H_(o,e),a=yp(a),a=V_(a,e),a=H_(a,e),o=W_(o),a=W_(a),e.isRawShaderMaterial!==!0&&(g=`#version 300 es
`,y=[d,"#define attribute in","#define varying out","#define texture2D texture"].join(`
`)+`
`+y,m=["#define varying in",e.glslVersion===vl?"":"layout(location = 0) out highp vec4 pc_fragColor;",e.glslVersion===vl?"":"#define gl_FragColor pc_fragColor","#define gl_FragDepthEXT gl_FragDepth","#define texture2D texture","#define textureCube texture","#define texture2DProj textureProj","#define texture2DLodEXT textureLod","#define texture2DProjLodEXT textureProjLod","#define textureCubeLodEXT textureLod","#define texture2DGradEXT textureGrad","#define texture2DProjGradEXT textureProjGrad","#define textureCubeGradEXT textureGrad"].join(`
`)+`
`+m);let v=g+y+o,E=g+m+a,b=B_(s,s.VERTEX_SHADER,v),C=B_(s,s.FRAGMENT_SHADER,E);s.attachShader(p,b),s.attachShader(p,C),e.index0AttributeName!==void 0?s.bindAttribLocation(p,0,e.index0AttributeName):e.hasPositionAttribute===!0&&s.bindAttribLocation(p,0,"position"),s.linkProgram(p);function A(L){if(i.debug.checkShaderErrors){let I=s.getProgramInfoLog(p)||"",V=s.getShaderInfoLog(b)||"",W=s.getShaderInfoLog(C)||"",D=I.trim(),G=V.trim(),q=W.trim(),z=!0,ct=!0;if(s.getProgramParameter(p,s.LINK_STATUS)===!1)if(z=!1,typeof i.debug.onShaderError=="function")i.debug.onShaderError(s,p,b,C);else{let K=G_(s,b,"vertex"),Q=G_(s,C,"fragment");le("WebGLProgram: Shader Error "+s.getError()+" - VALIDATE_STATUS "+s.getProgramParameter(p,s.VALIDATE_STATUS)+`

Material Name: `+L.name+`
Material Type: `+L.type+`

Program Info Log: `+D+`
`+K+`
`+Q)}else D!==""?ee("WebGLProgram: Program Info Log:",D):(G===""||q==="")&&(ct=!1);ct&&(L.diagnostics={runnable:z,programLog:D,vertexShader:{log:G,prefix:y},fragmentShader:{log:q,prefix:m}})}s.deleteShader(b),s.deleteShader(C),_=new Yo(s,p),T=UE(s,p)}let _;this.getUniforms=function(){return _===void 0&&A(this),_};let T;this.getAttributes=function(){return T===void 0&&A(this),T};let O=e.rendererExtensionParallelShaderCompile===!1;return this.isReady=function(){return O===!1&&(O=s.getProgramParameter(p,TE)),O},this.destroy=function(){n.releaseStatesOfProgram(this),s.deleteProgram(p),this.program=void 0},this.type=e.shaderType,this.name=e.shaderName,this.id=EE++,this.cacheKey=t,this.usedTimes=1,this.program=p,this.vertexShader=b,this.fragmentShader=C,this}var qE=0,xp=class{constructor(){this.shaderCache=new Map,this.materialCache=new Map}update(t,e,n){let s=this._getShaderCacheForMaterial(t);return s.has(e)===!1&&(s.add(e),e.usedTimes++),s.has(n)===!1&&(s.add(n),n.usedTimes++),this}remove(t){let e=this.materialCache.get(t);for(let n of e)n.usedTimes--,n.usedTimes===0&&this.shaderCache.delete(n.code);return this.materialCache.delete(t),this}getVertexShaderStage(t){return this._getShaderStage(t.vertexShader)}getFragmentShaderStage(t){return this._getShaderStage(t.fragmentShader)}dispose(){this.shaderCache.clear(),this.materialCache.clear()}_getShaderCacheForMaterial(t){let e=this.materialCache,n=e.get(t);return n===void 0&&(n=new Set,e.set(t,n)),n}_getShaderStage(t){let e=this.shaderCache,n=e.get(t);return n===void 0&&(n=new vp(t),e.set(t,n)),n}},vp=class{constructor(t){this.id=qE++,this.code=t,this.usedTimes=0}};function YE(i){return i===ar||i===yl||i===xl}function ZE(i,t,e,n,s,r){let o=new Ba,a=new xp,l=new Set,c=[],h=new Map,u=n.logarithmicDepthBuffer,d={MeshDepthMaterial:"depth",MeshDistanceMaterial:"distance",MeshNormalMaterial:"normal",MeshBasicMaterial:"basic",MeshLambertMaterial:"lambert",MeshPhongMaterial:"phong",MeshToonMaterial:"toon",MeshStandardMaterial:"physical",MeshPhysicalMaterial:"physical",MeshMatcapMaterial:"matcap",LineBasicMaterial:"basic",LineDashedMaterial:"dashed",PointsMaterial:"points",ShadowMaterial:"shadow",SpriteMaterial:"sprite"};function f(_){return l.add(_),_===0?"uv":`uv${_}`}function p(_,T,O,L,I,V){let W=L.fog,D=I.geometry,G=_.isMeshStandardMaterial||_.isMeshLambertMaterial||_.isMeshPhongMaterial?L.environment:null,q=_.isMeshStandardMaterial||_.isMeshLambertMaterial&&!_.envMap||_.isMeshPhongMaterial&&!_.envMap,z=t.get(_.envMap||G,q),ct=d[_.type],K=n.precision;_.precision!==null&&(K=n.getMaxPrecision(_.precision),K!==_.precision&&ee("WebGLProgram.getParameters:",_.precision,"not supported, using",K,"instead."));let Q=D.morphAttributes.position||D.morphAttributes.normal||D.morphAttributes.color,et=Q!==void 0?Q.length:0,ft=0;D.morphAttributes.position!==void 0&&(ft=1),D.morphAttributes.normal!==void 0&&(ft=2),D.morphAttributes.color!==void 0&&(ft=3);let ht,tt,_t,xt;if(ct){let Nt=cs[ct];ht=Nt.vertexShader,tt=Nt.fragmentShader}else{ht=_.vertexShader,tt=_.fragmentShader;let Nt=a.getVertexShaderStage(_),me=a.getFragmentShaderStage(_);a.update(_,Nt,me),_t=Nt.id,xt=me.id}let Lt=i.getRenderTarget(),wt=i.state.buffers.depth.getReversed(),Vt=I.isInstancedMesh===!0,ie=I.isBatchedMesh===!0,Kt=!!_.map,se=!!_.matcap,ne=!!z,ot=ne&&z.isPMREMTexture===!0,vt=!!_.aoMap,yt=!!_.lightMap,Ft=!!_.bumpMap&&_.wireframe===!1,Dt=!!_.normalMap,te=!!_.displacementMap,Bt=!!_.emissiveMap,pe=!!_.metalnessMap,ue=!!_.roughnessMap,_e=_.anisotropy>0,U=_.clearcoat>0,St=_.diffuseRoughness>0,Xt=_.dispersion>0,ce=_.retroreflectivity>0,Tt=_.iridescence>0,Ne=_.sheen>0,Yt=_.transmission>0,Qt=_e&&!!_.anisotropyMap,R=U&&!!_.clearcoatMap,S=U&&!!_.clearcoatNormalMap,$=U&&!!_.clearcoatRoughnessMap,dt=St&&!!_.diffuseRoughnessMap,at=Tt&&!!_.iridescenceMap,Mt=Tt&&!!_.iridescenceThicknessMap,Et=Ne&&!!_.sheenColorMap,nt=Ne&&!!_.sheenRoughnessMap,st=!!_.specularMap,mt=!!_.specularColorMap,k=!!_.specularIntensityMap,rt=Yt&&!!_.transmissionMap,it=Yt&&!!_.thicknessMap,Rt=!!_.gradientMap,bt=!!_.alphaMap,Ct=_.alphaTest>0,Jt=!!_.alphaHash,oe=!!_.extensions,ut=as;_.toneMapped&&(Lt===null||Lt.isXRRenderTarget===!0)&&(ut=i.toneMapping);let $t=ot?z.isCompressedCubeTexture?z.image[0].mipmaps:z.mipmaps:null,ae={shaderID:ct,shaderType:_.type,shaderName:_.name,vertexShader:ht,fragmentShader:tt,defines:_.defines,customVertexShaderID:_t,customFragmentShaderID:xt,isRawShaderMaterial:_.isRawShaderMaterial===!0,glslVersion:_.glslVersion,precision:K,batching:ie,batchingColor:ie&&I._colorsTexture!==null,instancing:Vt,instancingColor:Vt&&I.instanceColor!==null,instancingMorph:Vt&&I.morphTexture!==null,outputColorSpace:Lt===null?i.outputColorSpace:Lt.isXRRenderTarget===!0?Lt.texture.colorSpace:Me.workingColorSpace,alphaToCoverage:!!_.alphaToCoverage,map:Kt,matcap:se,envMap:ne,envMapMode:ne&&z.mapping,envMapPMREM:ot,envMapMaxLod:ot?$t.length-1:null,envMapSize:ot?$t[0].width:null,aoMap:vt,lightMap:yt,bumpMap:Ft,normalMap:Dt,displacementMap:te,emissiveMap:Bt,normalMapObjectSpace:Dt&&_.normalMapType===a_,normalMapTangentSpace:Dt&&_.normalMapType===Qf,packedNormalMap:Dt&&_.normalMapType===Qf&&YE(_.normalMap.format),metalnessMap:pe,roughnessMap:ue,anisotropy:_e,anisotropyMap:Qt,clearcoat:U,clearcoatMap:R,clearcoatNormalMap:S,clearcoatRoughnessMap:$,diffuseRoughness:St,diffuseRoughnessMap:dt,dispersion:Xt,retroreflection:ce,iridescence:Tt,iridescenceMap:at,iridescenceThicknessMap:Mt,sheen:Ne,sheenColorMap:Et,sheenRoughnessMap:nt,specularMap:st,specularColorMap:mt,specularIntensityMap:k,transmission:Yt,transmissionMap:rt,thicknessMap:it,gradientMap:Rt,opaque:_.transparent===!1&&_.blending===Wo&&_.alphaToCoverage===!1,alphaMap:bt,alphaTest:Ct,alphaHash:Jt,combine:_.combine,mapUv:Kt&&f(_.map.channel),aoMapUv:vt&&f(_.aoMap.channel),lightMapUv:yt&&f(_.lightMap.channel),bumpMapUv:Ft&&f(_.bumpMap.channel),normalMapUv:Dt&&f(_.normalMap.channel),displacementMapUv:te&&f(_.displacementMap.channel),emissiveMapUv:Bt&&f(_.emissiveMap.channel),metalnessMapUv:pe&&f(_.metalnessMap.channel),roughnessMapUv:ue&&f(_.roughnessMap.channel),anisotropyMapUv:Qt&&f(_.anisotropyMap.channel),clearcoatMapUv:R&&f(_.clearcoatMap.channel),clearcoatNormalMapUv:S&&f(_.clearcoatNormalMap.channel),clearcoatRoughnessMapUv:$&&f(_.clearcoatRoughnessMap.channel),diffuseRoughnessMapUv:dt&&f(_.diffuseRoughnessMap.channel),iridescenceMapUv:at&&f(_.iridescenceMap.channel),iridescenceThicknessMapUv:Mt&&f(_.iridescenceThicknessMap.channel),sheenColorMapUv:Et&&f(_.sheenColorMap.channel),sheenRoughnessMapUv:nt&&f(_.sheenRoughnessMap.channel),specularMapUv:st&&f(_.specularMap.channel),specularColorMapUv:mt&&f(_.specularColorMap.channel),specularIntensityMapUv:k&&f(_.specularIntensityMap.channel),transmissionMapUv:rt&&f(_.transmissionMap.channel),thicknessMapUv:it&&f(_.thicknessMap.channel),alphaMapUv:bt&&f(_.alphaMap.channel),vertexTangents:!!D.attributes.tangent&&(Dt||_e),vertexNormals:!!D.attributes.normal,vertexColors:_.vertexColors,vertexAlphas:_.vertexColors===!0&&!!D.attributes.color&&D.attributes.color.itemSize===4,pointsUvs:I.isPoints===!0&&!!D.attributes.uv&&(Kt||bt),fog:!!W,useFog:_.fog===!0,fogExp2:!!W&&W.isFogExp2,flatShading:_.wireframe===!1&&(_.flatShading===!0||D.attributes.normal===void 0&&Dt===!1&&(_.isMeshLambertMaterial||_.isMeshPhongMaterial||_.isMeshStandardMaterial||_.isMeshPhysicalMaterial)),sizeAttenuation:_.sizeAttenuation===!0,logarithmicDepthBuffer:u,reversedDepthBuffer:wt,skinning:I.isSkinnedMesh===!0,hasPositionAttribute:D.attributes.position!==void 0,morphTargets:D.morphAttributes.position!==void 0,morphNormals:D.morphAttributes.normal!==void 0,morphColors:D.morphAttributes.color!==void 0,morphTargetsCount:et,morphTextureStride:ft,numSunLights:T.sun.length,numDirLights:T.directional.length,numPointLights:T.point.length,numSpotLights:T.spot.length,numSpotLightMaps:T.spotLightMap.length,numRectAreaLights:T.rectArea.length,numHemiLights:T.hemi.length,numSunLightShadows:T.sunShadowMap.length,numDirLightShadows:T.directionalShadowMap.length,numPointLightShadows:T.pointShadowMap.length,numSpotLightShadows:T.spotShadowMap.length,numSpotLightShadowsWithMaps:T.numSpotLightShadowsWithMaps,numLightProbes:T.numLightProbes,numLightProbeGrids:V.filter(Nt=>Nt.texture!==null).length,numClippingPlanes:r.numPlanes,numClipIntersection:r.numIntersection,dithering:_.dithering,shadowMapEnabled:i.shadowMap.enabled&&O.length>0,shadowMapType:i.shadowMap.type,toneMapping:ut,decodeVideoTexture:Kt&&_.map.isVideoTexture===!0&&Me.getTransfer(_.map.colorSpace)===ke,decodeVideoTextureEmissive:Bt&&_.emissiveMap.isVideoTexture===!0&&Me.getTransfer(_.emissiveMap.colorSpace)===ke,premultipliedAlpha:_.premultipliedAlpha,doubleSided:_.side===jn,flipSided:_.side===Kn,useDepthPacking:_.depthPacking>=0,depthPacking:_.depthPacking||0,index0AttributeName:_.index0AttributeName,extensionClipCullDistance:oe&&_.extensions.clipCullDistance===!0&&e.has("WEBGL_clip_cull_distance"),extensionMultiDraw:(oe&&_.extensions.multiDraw===!0||ie)&&e.has("WEBGL_multi_draw"),rendererExtensionParallelShaderCompile:e.has("KHR_parallel_shader_compile"),customProgramCacheKey:_.customProgramCacheKey()};return ae.vertexUv1s=l.has(1),ae.vertexUv2s=l.has(2),ae.vertexUv3s=l.has(3),l.clear(),ae}function y(_){let T=[];if(_.shaderID?T.push(_.shaderID):(T.push(_.customVertexShaderID),T.push(_.customFragmentShaderID)),_.defines!==void 0)for(let O in _.defines)T.push(O),T.push(_.defines[O]);return _.isRawShaderMaterial===!1&&(m(T,_),g(T,_),T.push(i.outputColorSpace)),T.push(_.customProgramCacheKey),T.join()}function m(_,T){_.push(T.precision),_.push(T.outputColorSpace),_.push(T.envMapMode),_.push(T.envMapPMREM),_.push(T.envMapMaxLod),_.push(T.envMapSize),_.push(T.mapUv),_.push(T.alphaMapUv),_.push(T.lightMapUv),_.push(T.aoMapUv),_.push(T.bumpMapUv),_.push(T.normalMapUv),_.push(T.displacementMapUv),_.push(T.emissiveMapUv),_.push(T.metalnessMapUv),_.push(T.roughnessMapUv),_.push(T.anisotropyMapUv),_.push(T.clearcoatMapUv),_.push(T.clearcoatNormalMapUv),_.push(T.clearcoatRoughnessMapUv),_.push(T.diffuseRoughnessMapUv),_.push(T.iridescenceMapUv),_.push(T.iridescenceThicknessMapUv),_.push(T.sheenColorMapUv),_.push(T.sheenRoughnessMapUv),_.push(T.specularMapUv),_.push(T.specularColorMapUv),_.push(T.specularIntensityMapUv),_.push(T.transmissionMapUv),_.push(T.thicknessMapUv),_.push(T.combine),_.push(T.fogExp2),_.push(T.sizeAttenuation),_.push(T.morphTargetsCount),_.push(T.numSunLights),_.push(T.numDirLights),_.push(T.numPointLights),_.push(T.numSpotLights),_.push(T.numSpotLightMaps),_.push(T.numHemiLights),_.push(T.numRectAreaLights),_.push(T.numSunLightShadows),_.push(T.numDirLightShadows),_.push(T.numPointLightShadows),_.push(T.numSpotLightShadows),_.push(T.numSpotLightShadowsWithMaps),_.push(T.numLightProbes),_.push(T.numLightProbeGrids),_.push(T.shadowMapType),_.push(T.toneMapping),_.push(T.numClippingPlanes),_.push(T.numClipIntersection),_.push(T.depthPacking)}function g(_,T){o.disableAll(),T.instancing&&o.enable(0),T.instancingColor&&o.enable(1),T.instancingMorph&&o.enable(2),T.matcap&&o.enable(3),T.envMap&&o.enable(4),T.normalMapObjectSpace&&o.enable(5),T.normalMapTangentSpace&&o.enable(6),T.clearcoat&&o.enable(7),T.iridescence&&o.enable(8),T.alphaTest&&o.enable(9),T.vertexColors&&o.enable(10),T.vertexAlphas&&o.enable(11),T.vertexUv1s&&o.enable(12),T.vertexUv2s&&o.enable(13),T.vertexUv3s&&o.enable(14),T.vertexTangents&&o.enable(15),T.anisotropy&&o.enable(16),T.alphaHash&&o.enable(17),T.batching&&o.enable(18),T.dispersion&&o.enable(19),T.retroreflection&&o.enable(24),T.diffuseRoughness&&o.enable(25),T.batchingColor&&o.enable(20),T.gradientMap&&o.enable(21),T.packedNormalMap&&o.enable(22),T.vertexNormals&&o.enable(23),_.push(o.mask),o.disableAll(),T.fog&&o.enable(0),T.useFog&&o.enable(1),T.flatShading&&o.enable(2),T.logarithmicDepthBuffer&&o.enable(3),T.reversedDepthBuffer&&o.enable(4),T.skinning&&o.enable(5),T.morphTargets&&o.enable(6),T.morphNormals&&o.enable(7),T.morphColors&&o.enable(8),T.premultipliedAlpha&&o.enable(9),T.shadowMapEnabled&&o.enable(10),T.doubleSided&&o.enable(11),T.flipSided&&o.enable(12),T.useDepthPacking&&o.enable(13),T.dithering&&o.enable(14),T.transmission&&o.enable(15),T.sheen&&o.enable(16),T.opaque&&o.enable(17),T.pointsUvs&&o.enable(18),T.decodeVideoTexture&&o.enable(19),T.decodeVideoTextureEmissive&&o.enable(20),T.alphaToCoverage&&o.enable(21),T.numLightProbeGrids>0&&o.enable(22),T.hasPositionAttribute&&o.enable(23),_.push(o.mask)}function v(_){let T=d[_.type],O;if(T){let L=cs[T];O=E_.clone(L.uniforms)}else O=_.uniforms;return O}function E(_,T){let O=h.get(T);return O!==void 0?++O.usedTimes:(O=new $E(i,T,_,s),c.push(O),h.set(T,O)),O}function b(_){if(--_.usedTimes===0){let T=c.indexOf(_);c[T]=c[c.length-1],c.pop(),h.delete(_.cacheKey),_.destroy()}}function C(_){a.remove(_)}function A(){a.dispose()}return{getParameters:p,getProgramCacheKey:y,getUniforms:v,acquireProgram:E,releaseProgram:b,releaseShaderCache:C,programs:c,dispose:A}}function KE(){let i=new WeakMap;function t(o){return i.has(o)}function e(o){let a=i.get(o);return a===void 0&&(a={},i.set(o,a)),a}function n(o){i.delete(o)}function s(o,a,l){i.get(o)[a]=l}function r(){i=new WeakMap}return{has:t,get:e,remove:n,update:s,dispose:r}}function JE(i,t){return i.groupOrder!==t.groupOrder?i.groupOrder-t.groupOrder:i.renderOrder!==t.renderOrder?i.renderOrder-t.renderOrder:i.material.id!==t.material.id?i.material.id-t.material.id:i.materialVariant!==t.materialVariant?i.materialVariant-t.materialVariant:i.z!==t.z?i.z-t.z:i.id-t.id}function $_(i,t){return i.groupOrder!==t.groupOrder?i.groupOrder-t.groupOrder:i.renderOrder!==t.renderOrder?i.renderOrder-t.renderOrder:i.z!==t.z?t.z-i.z:i.id-t.id}function q_(){let i=[],t=0,e=[],n=[],s=[];function r(){t=0,e.length=0,n.length=0,s.length=0}function o(d){let f=0;return d.isInstancedMesh&&(f+=2),d.isSkinnedMesh&&(f+=1),f}function a(d,f,p,y,m,g){let v=i[t];return v===void 0?(v={id:d.id,object:d,geometry:f,material:p,materialVariant:o(d),groupOrder:y,renderOrder:d.renderOrder,z:m,group:g},i[t]=v):(v.id=d.id,v.object=d,v.geometry=f,v.material=p,v.materialVariant=o(d),v.groupOrder=y,v.renderOrder=d.renderOrder,v.z=m,v.group=g),t++,v}function l(d,f,p,y,m,g,v){v.reversedDepth===!0&&(m=-m);let E=a(d,f,p,y,m,g);p.transmission>0?n.push(E):p.transparent===!0?s.push(E):e.push(E)}function c(d,f,p,y,m,g){let v=a(d,f,p,y,m,g);p.transmission>0?n.unshift(v):p.transparent===!0?s.unshift(v):e.unshift(v)}function h(d,f){e.length>1&&e.sort(d||JE),n.length>1&&n.sort(f||$_),s.length>1&&s.sort(f||$_)}function u(){for(let d=t,f=i.length;d<f;d++){let p=i[d];if(p.id===null)break;p.id=null,p.object=null,p.geometry=null,p.material=null,p.group=null}}return{opaque:e,transmissive:n,transparent:s,init:r,push:l,unshift:c,finish:u,sort:h}}function jE(){let i=new WeakMap;function t(n,s){let r=i.get(n),o;return r===void 0?(o=new q_,i.set(n,[o])):s>=r.length?(o=new q_,r.push(o)):o=r[s],o}function e(){i=new WeakMap}return{get:t,dispose:e}}function QE(){let i={};return{get:function(t){if(i[t.id]!==void 0)return i[t.id];let e;switch(t.type){case"SunLight":case"DirectionalLight":e={direction:new B,color:new Ae};break;case"SpotLight":e={position:new B,direction:new B,color:new Ae,distance:0,coneCos:0,penumbraCos:0,decay:0};break;case"PointLight":e={position:new B,color:new Ae,distance:0,decay:0};break;case"HemisphereLight":e={direction:new B,skyColor:new Ae,groundColor:new Ae};break;case"RectAreaLight":e={color:new Ae,position:new B,halfWidth:new B,halfHeight:new B};break}return i[t.id]=e,e}}}function tA(){let i={};return{get:function(t){if(i[t.id]!==void 0)return i[t.id];let e;switch(t.type){case"SunLight":case"DirectionalLight":e={shadowIntensity:1,shadowBias:0,shadowNormalBias:0,shadowRadius:1,shadowMapSize:new gt};break;case"SpotLight":e={shadowIntensity:1,shadowBias:0,shadowNormalBias:0,shadowRadius:1,shadowMapSize:new gt};break;case"PointLight":e={shadowIntensity:1,shadowBias:0,shadowNormalBias:0,shadowRadius:1,shadowMapSize:new gt,shadowCameraNear:1,shadowCameraFar:1e3};break}return i[t.id]=e,e}}}var eA=0;function nA(i,t){return(t.castShadow?2:0)-(i.castShadow?2:0)+(t.map?1:0)-(i.map?1:0)}function iA(i){let t=new QE,e=tA(),n={version:0,hash:{sunLength:-1,directionalLength:-1,pointLength:-1,spotLength:-1,rectAreaLength:-1,hemiLength:-1,numSunShadows:-1,numDirectionalShadows:-1,numPointShadows:-1,numSpotShadows:-1,numSpotMaps:-1,numLightProbes:-1},ambient:[0,0,0],probe:[],sun:[],sunShadow:[],sunShadowMap:[],sunShadowMatrix:[],sunShadowCascade:[],directional:[],directionalShadow:[],directionalShadowMap:[],directionalShadowMatrix:[],spot:[],spotLightMap:[],spotShadow:[],spotShadowMap:[],spotLightMatrix:[],rectArea:[],rectAreaLTC1:null,rectAreaLTC2:null,point:[],pointShadow:[],pointShadowMap:[],pointShadowMatrix:[],hemi:[],numSpotLightShadowsWithMaps:0,numLightProbes:0};for(let c=0;c<9;c++)n.probe.push(new B);let s=new B,r=new We,o=new We;function a(c){let h=0,u=0,d=0;for(let V=0;V<9;V++)n.probe[V].set(0,0,0);let f=0,p=0,y=0,m=0,g=0,v=0,E=0,b=0,C=0,A=0,_=0,T=0,O=0,L=0;c.sort(nA);for(let V=0,W=c.length;V<W;V++){let D=c[V],G=D.color,q=D.intensity,z=D.distance,ct=null;if(D.shadow&&D.shadow.map&&(D.shadow.map.texture.format===ar?ct=D.shadow.map.texture:ct=D.shadow.map.depthTexture||D.shadow.map.texture),D.isAmbientLight)h+=G.r*q,u+=G.g*q,d+=G.b*q;else if(D.isLightProbe){for(let K=0;K<9;K++)n.probe[K].addScaledVector(D.sh.coefficients[K],q);L++}else if(D.isSunLight){let K=t.get(D);if(K.color.copy(D.color).multiplyScalar(D.intensity),D.castShadow){let Q=D.shadow,et=e.get(D);et.shadowIntensity=Q.intensity,et.shadowBias=Q.bias,et.shadowNormalBias=Q.normalBias,et.shadowRadius=Q.radius,et.shadowMapSize.copy(Q.mapSize).multiply(Q.getFrameExtents()),n.sunShadow[p]=et,n.sunShadowMap[p]=ct;let ft=Q.getViewportCount();for(let ht=0;ht<ft;ht++)n.sunShadowMatrix[y+ht]=Q.getMatrix(ht),n.sunShadowCascade[y+ht]=Q._cascadeData[ht];y+=ft,p++}n.sun[f]=K,f++}else if(D.isDirectionalLight){let K=t.get(D);if(K.color.copy(D.color).multiplyScalar(D.intensity),D.castShadow){let Q=D.shadow,et=e.get(D);et.shadowIntensity=Q.intensity,et.shadowBias=Q.bias,et.shadowNormalBias=Q.normalBias,et.shadowRadius=Q.radius,et.shadowMapSize=Q.mapSize,n.directionalShadow[m]=et,n.directionalShadowMap[m]=ct,n.directionalShadowMatrix[m]=D.shadow.matrix,C++}n.directional[m]=K,m++}else if(D.isSpotLight){let K=t.get(D);K.position.setFromMatrixPosition(D.matrixWorld),K.color.copy(G).multiplyScalar(q),K.distance=z,K.coneCos=Math.cos(D.angle),K.penumbraCos=Math.cos(D.angle*(1-D.penumbra)),K.decay=D.decay,n.spot[v]=K;let Q=D.shadow;if(D.map&&(n.spotLightMap[T]=D.map,T++,Q.updateMatrices(D),D.castShadow&&O++),n.spotLightMatrix[v]=Q.matrix,D.castShadow){let et=e.get(D);et.shadowIntensity=Q.intensity,et.shadowBias=Q.bias,et.shadowNormalBias=Q.normalBias,et.shadowRadius=Q.radius,et.shadowMapSize=Q.mapSize,n.spotShadow[v]=et,n.spotShadowMap[v]=ct,_++}v++}else if(D.isRectAreaLight){let K=t.get(D);K.color.copy(G).multiplyScalar(q),K.halfWidth.set(D.width*.5,0,0),K.halfHeight.set(0,D.height*.5,0),n.rectArea[E]=K,E++}else if(D.isPointLight){let K=t.get(D);if(K.color.copy(D.color).multiplyScalar(D.intensity),K.distance=D.distance,K.decay=D.decay,D.castShadow){let Q=D.shadow,et=e.get(D);et.shadowIntensity=Q.intensity,et.shadowBias=Q.bias,et.shadowNormalBias=Q.normalBias,et.shadowRadius=Q.radius,et.shadowMapSize=Q.mapSize,et.shadowCameraNear=Q.camera.near,et.shadowCameraFar=Q.camera.far,n.pointShadow[g]=et,n.pointShadowMap[g]=ct,n.pointShadowMatrix[g]=D.shadow.matrix,A++}n.point[g]=K,g++}else if(D.isHemisphereLight){let K=t.get(D);K.skyColor.copy(D.color).multiplyScalar(q),K.groundColor.copy(D.groundColor).multiplyScalar(q),n.hemi[b]=K,b++}}E>0&&(i.has("OES_texture_float_linear")===!0?(n.rectAreaLTC1=Ot.LTC_FLOAT_1,n.rectAreaLTC2=Ot.LTC_FLOAT_2):(n.rectAreaLTC1=Ot.LTC_HALF_1,n.rectAreaLTC2=Ot.LTC_HALF_2)),n.ambient[0]=h,n.ambient[1]=u,n.ambient[2]=d;let I=n.hash;(I.sunLength!==f||I.directionalLength!==m||I.pointLength!==g||I.spotLength!==v||I.rectAreaLength!==E||I.hemiLength!==b||I.numSunShadows!==p||I.numDirectionalShadows!==C||I.numPointShadows!==A||I.numSpotShadows!==_||I.numSpotMaps!==T||I.numLightProbes!==L)&&(n.sun.length=f,n.directional.length=m,n.spot.length=v,n.rectArea.length=E,n.point.length=g,n.hemi.length=b,n.sunShadow.length=p,n.sunShadowMap.length=p,n.sunShadowMatrix.length=y,n.sunShadowCascade.length=y,n.directionalShadow.length=C,n.directionalShadowMap.length=C,n.directionalShadowMatrix.length=C,n.pointShadow.length=A,n.pointShadowMap.length=A,n.pointShadowMatrix.length=A,n.spotShadow.length=_,n.spotShadowMap.length=_,n.spotLightMatrix.length=_+T-O,n.spotLightMap.length=T,n.numSpotLightShadowsWithMaps=O,n.numLightProbes=L,I.sunLength=f,I.directionalLength=m,I.pointLength=g,I.spotLength=v,I.rectAreaLength=E,I.hemiLength=b,I.numSunShadows=p,I.numDirectionalShadows=C,I.numPointShadows=A,I.numSpotShadows=_,I.numSpotMaps=T,I.numLightProbes=L,n.version=eA++)}function l(c,h){let u=0,d=0,f=0,p=0,y=0,m=0,g=h.matrixWorldInverse;for(let v=0,E=c.length;v<E;v++){let b=c[v];if(b.isSunLight){let C=n.sun[u];C.direction.setFromMatrixPosition(b.matrixWorld),C.direction.transformDirection(g),u++}else if(b.isDirectionalLight){let C=n.directional[d];C.direction.setFromMatrixPosition(b.matrixWorld),s.setFromMatrixPosition(b.target.matrixWorld),C.direction.sub(s),C.direction.transformDirection(g),d++}else if(b.isSpotLight){let C=n.spot[p];C.position.setFromMatrixPosition(b.matrixWorld),C.position.applyMatrix4(g),C.direction.setFromMatrixPosition(b.matrixWorld),s.setFromMatrixPosition(b.target.matrixWorld),C.direction.sub(s),C.direction.transformDirection(g),p++}else if(b.isRectAreaLight){let C=n.rectArea[y];C.position.setFromMatrixPosition(b.matrixWorld),C.position.applyMatrix4(g),o.identity(),r.copy(b.matrixWorld),r.premultiply(g),o.extractRotation(r),C.halfWidth.set(b.width*.5,0,0),C.halfHeight.set(0,b.height*.5,0),C.halfWidth.applyMatrix4(o),C.halfHeight.applyMatrix4(o),y++}else if(b.isPointLight){let C=n.point[f];C.position.setFromMatrixPosition(b.matrixWorld),C.position.applyMatrix4(g),f++}else if(b.isHemisphereLight){let C=n.hemi[m];C.direction.setFromMatrixPosition(b.matrixWorld),C.direction.transformDirection(g),m++}}}return{setup:a,setupView:l,state:n}}function Y_(i){let t=new iA(i),e=[],n=[],s=[];function r(u){h.camera=u,e.length=0,n.length=0,s.length=0}function o(u){u.isLightProbeGrid?s.push(u):e.push(u)}function a(u){n.push(u)}function l(){t.setup(e),s.sort((u,d)=>u.priority-d.priority||u.id-d.id)}function c(u){t.setupView(e,u)}let h={lightsArray:e,shadowsArray:n,lightProbeGridArray:s,camera:null,lights:t,transmissionRenderTarget:{},textureUnits:0};return{init:r,state:h,setupLights:l,setupLightsView:c,pushLight:o,pushShadow:a}}function sA(i){let t=new WeakMap;function e(s,r=0){let o=t.get(s),a;return o===void 0?(a=new Y_(i),t.set(s,[a])):r>=o.length?(a=new Y_(i),o.push(a)):a=o[r],a}function n(){t=new WeakMap}return{get:e,dispose:n}}var rA=`void main() {
	gl_Position = vec4( position, 1.0 );
}`,oA=`uniform sampler2D shadow_pass;
uniform vec2 resolution;
uniform float radius;
void main() {
	const float samples = float( VSM_SAMPLES );
	float mean = 0.0;
	float squared_mean = 0.0;
	float uvStride = samples <= 1.0 ? 0.0 : 2.0 / ( samples - 1.0 );
	float uvStart = samples <= 1.0 ? 0.0 : - 1.0;
	for ( float i = 0.0; i < samples; i ++ ) {
		float uvOffset = uvStart + i * uvStride;
		#ifdef HORIZONTAL_PASS
			vec2 distribution = texture2D( shadow_pass, ( gl_FragCoord.xy + vec2( uvOffset, 0.0 ) * radius ) / resolution ).rg;
			mean += distribution.x;
			squared_mean += distribution.y * distribution.y + distribution.x * distribution.x;
		#else
			float depth = texture2D( shadow_pass, ( gl_FragCoord.xy + vec2( 0.0, uvOffset ) * radius ) / resolution ).r;
			mean += depth;
			squared_mean += depth * depth;
		#endif
	}
	mean = mean / samples;
	squared_mean = squared_mean / samples;
	float std_dev = sqrt( max( 0.0, squared_mean - mean * mean ) );
	gl_FragColor = vec4( mean, std_dev, 0.0, 1.0 );
}`,aA=[new B(1,0,0),new B(-1,0,0),new B(0,1,0),new B(0,-1,0),new B(0,0,1),new B(0,0,-1)],lA=[new B(0,-1,0),new B(0,-1,0),new B(0,0,1),new B(0,0,-1),new B(0,-1,0),new B(0,-1,0)],Z_=new We,bl=new B,pp=new B;function cA(i,t,e){let n=new wr,s=new gt,r=new gt,o=new nn,a=new vh,l=new bh,c={},h=e.maxTextureSize,u={[or]:Kn,[Kn]:or,[jn]:jn},d=new Jn({defines:{VSM_SAMPLES:8},uniforms:{shadow_pass:{value:null},resolution:{value:new gt},radius:{value:4}},vertexShader:rA,fragmentShader:oA}),f=d.clone();f.defines.HORIZONTAL_PASS=1;let p=new Sn;p.setAttribute("position",new Yn(new Float32Array([-1,-1,.5,3,-1,.5,-1,3,.5]),3));let y=new kn(p,d),m=this;this.enabled=!1,this.autoUpdate=!0,this.needsUpdate=!1,this.type=hl;let g=this.type;this.render=function(A,_,T){if(m.enabled===!1||m.autoUpdate===!1&&m.needsUpdate===!1||A.length===0)return;this.type===z0&&(ee("WebGLShadowMap: PCFSoftShadowMap has been removed. Using PCFShadowMap instead."),this.type=hl);let O=i.getRenderTarget(),L=i.getActiveCubeFace(),I=i.getActiveMipmapLevel(),V=i.state;V.setBlending(Cr),V.buffers.depth.getReversed()===!0?V.buffers.color.setClear(0,0,0,0):V.buffers.color.setClear(1,1,1,1),V.buffers.depth.setTest(!0),V.setScissorTest(!1);let W=g!==this.type;W&&_.traverse(function(D){D.material&&(Array.isArray(D.material)?D.material.forEach(G=>G.needsUpdate=!0):D.material.needsUpdate=!0)});for(let D=0,G=A.length;D<G;D++){let q=A[D],z=q.shadow;if(z===void 0){ee("WebGLShadowMap:",q,"has no shadow.");continue}if(z.autoUpdate===!1&&z.needsUpdate===!1)continue;s.copy(z.mapSize);let ct=z.getFrameExtents();s.multiply(ct),r.copy(z.mapSize),(s.x>h||s.y>h)&&(s.x>h&&(r.x=Math.floor(h/ct.x),s.x=r.x*ct.x,z.mapSize.x=r.x),s.y>h&&(r.y=Math.floor(h/ct.y),s.y=r.y*ct.y,z.mapSize.y=r.y));let K=i.state.buffers.depth.getReversed();if(z.camera._reversedDepth=K,z.map===null||W===!0){if(z.map!==null&&(z.map.depthTexture!==null&&(z.map.depthTexture.dispose(),z.map.depthTexture=null),z.map.dispose()),this.type===Ho){if(q.isPointLight){ee("WebGLShadowMap: VSM shadow maps are not supported for PointLights. Use PCF or BasicShadowMap instead.");continue}z.map=new fi(s.x,s.y,{format:ar,type:Wi,minFilter:hn,magFilter:hn,generateMipmaps:!1}),z.map.texture.name=q.name+".shadowMap",z.map.depthTexture=new Ds(s.x,s.y,Hi),z.map.depthTexture.name=q.name+".shadowMapDepth",z.map.depthTexture.format=Is,z.map.depthTexture.compareFunction=null,z.map.depthTexture.minFilter=Dn,z.map.depthTexture.magFilter=Dn}else q.isPointLight?(z.map=new Ml(s.x),z.map.depthTexture=new Xa(s.x,Vi)):(z.map=new fi(s.x,s.y),z.map.depthTexture=new Ds(s.x,s.y,Vi)),z.map.depthTexture.name=q.name+".shadowMap",z.map.depthTexture.format=Is,this.type===hl?(z.map.depthTexture.compareFunction=K?ep:tp,z.map.depthTexture.minFilter=hn,z.map.depthTexture.magFilter=hn):(z.map.depthTexture.compareFunction=null,z.map.depthTexture.minFilter=Dn,z.map.depthTexture.magFilter=Dn);z.camera.updateProjectionMatrix()}z.map.isWebGLCubeRenderTarget!==!0&&(z.map.width!==s.x||z.map.height!==s.y)&&z.map.setSize(s.x,s.y);let Q=z.map.isWebGLCubeRenderTarget?6:z.getViewportCount();q.isPointLight!==!0&&z.updateMatrices(q,T);let et=(z.camera.layers.mask&4294967294)!==0?z.camera.layers:T.layers;for(let ft=0;ft<Q;ft++){let ht=z.getCamera(ft);if(q.isPointLight){let tt=z.camera,_t=z.matrix,xt=q.distance||tt.far;xt!==tt.far&&(tt.far=xt,tt.updateProjectionMatrix()),bl.setFromMatrixPosition(q.matrixWorld),tt.position.copy(bl),pp.copy(tt.position),pp.add(aA[ft]),tt.up.copy(lA[ft]),tt.lookAt(pp),tt.updateMatrixWorld(),_t.makeTranslation(-bl.x,-bl.y,-bl.z),Z_.multiplyMatrices(tt.projectionMatrix,tt.matrixWorldInverse),z._frustum.setFromProjectionMatrix(Z_,tt.coordinateSystem,tt.reversedDepth)}if(z.map.isWebGLCubeRenderTarget)i.setRenderTarget(z.map,ft),i.clear();else{ft===0&&(i.setRenderTarget(z.map),i.clear());let tt=z.getViewport(ft);o.set(r.x*tt.x,r.y*tt.y,r.x*tt.z,r.y*tt.w),V.viewport(o)}n=z.getFrustum(ft),b(_,T,ht,q,et,this.type)}z.isPointLightShadow!==!0&&this.type===Ho&&v(z,T),z.needsUpdate=!1}g=this.type,m.needsUpdate=!1,i.setRenderTarget(O,L,I)};function v(A,_){let T=t.update(y);d.defines.VSM_SAMPLES!==A.blurSamples&&(d.defines.VSM_SAMPLES=A.blurSamples,f.defines.VSM_SAMPLES=A.blurSamples,d.needsUpdate=!0,f.needsUpdate=!0),A.mapPass===null?A.mapPass=new fi(s.x,s.y,{format:ar,type:Wi}):(A.mapPass.width!==A.map.width||A.mapPass.height!==A.map.height)&&A.mapPass.setSize(A.map.width,A.map.height),d.uniforms.shadow_pass.value=A.map.depthTexture,d.uniforms.resolution.value.set(A.map.width,A.map.height),d.uniforms.radius.value=A.radius,i.setRenderTarget(A.mapPass),i.clear(),i.renderBufferDirect(_,null,T,d,y,null),f.uniforms.shadow_pass.value=A.mapPass.texture,f.uniforms.resolution.value.set(A.map.width,A.map.height),f.uniforms.radius.value=A.radius,i.setRenderTarget(A.map),i.clear(),i.renderBufferDirect(_,null,T,f,y,null)}function E(A,_,T,O){let L=null,I=T.isPointLight===!0?A.customDistanceMaterial:A.customDepthMaterial;if(I!==void 0)L=I;else if(L=T.isPointLight===!0?l:a,i.localClippingEnabled&&_.clipShadows===!0&&Array.isArray(_.clippingPlanes)&&_.clippingPlanes.length!==0||_.displacementMap&&_.displacementScale!==0||_.alphaMap&&_.alphaTest>0||_.map&&_.alphaTest>0||_.alphaToCoverage===!0){let V=L.uuid,W=_.uuid,D=c[V];D===void 0&&(D={},c[V]=D);let G=D[W];G===void 0&&(G=L.clone(),D[W]=G,_.addEventListener("dispose",C)),L=G}if(L.visible=_.visible,L.wireframe=_.wireframe,O===Ho?L.side=_.shadowSide!==null?_.shadowSide:_.side:L.side=_.shadowSide!==null?_.shadowSide:u[_.side],L.alphaMap=_.alphaMap,L.alphaTest=_.alphaToCoverage===!0?.5:_.alphaTest,L.map=_.map,L.clipShadows=_.clipShadows,L.clippingPlanes=_.clippingPlanes,L.clipIntersection=_.clipIntersection,L.displacementMap=_.displacementMap,L.displacementScale=_.displacementScale,L.displacementBias=_.displacementBias,L.wireframeLinewidth=_.wireframeLinewidth,L.linewidth=_.linewidth,T.isPointLight===!0&&L.isMeshDistanceMaterial===!0){let V=i.properties.get(L);V.light=T}return L}function b(A,_,T,O,L,I){if(A.visible===!1)return;if(A.layers.test(L)&&(A.isMesh||A.isLine||A.isPoints)&&(A.castShadow||A.receiveShadow&&I===Ho)&&(!A.frustumCulled||A.intersectsFrustum(n))){A.modelViewMatrix.multiplyMatrices(T.matrixWorldInverse,A.matrixWorld);let D=t.update(A),G=A.material;if(Array.isArray(G)){let q=D.groups;for(let z=0,ct=q.length;z<ct;z++){let K=q[z],Q=G[K.materialIndex];if(Q&&Q.visible){let et=E(A,Q,O,I);A.onBeforeShadow(i,A,_,T,D,et,K),i.renderBufferDirect(T,null,D,et,A,K),A.onAfterShadow(i,A,_,T,D,et,K)}}}else if(G.visible){let q=E(A,G,O,I);A.onBeforeShadow(i,A,_,T,D,q,null),i.renderBufferDirect(T,null,D,q,A,null),A.onAfterShadow(i,A,_,T,D,q,null)}}let W=A.children;for(let D=0,G=W.length;D<G;D++)b(W[D],_,T,O,L,I)}function C(A){A.target.removeEventListener("dispose",C);for(let T in c){let O=c[T],L=A.target.uuid;L in O&&(O[L].dispose(),delete O[L])}}}function hA(i,t){function e(){let k=!1,rt=new nn,it=null,Rt=new nn(0,0,0,0);return{setMask:function(bt){it!==bt&&!k&&(i.colorMask(bt,bt,bt,bt),it=bt)},setLocked:function(bt){k=bt},setClear:function(bt,Ct,Jt,oe,ut){ut===!0&&(bt*=oe,Ct*=oe,Jt*=oe),rt.set(bt,Ct,Jt,oe),Rt.equals(rt)===!1&&(i.clearColor(bt,Ct,Jt,oe),Rt.copy(rt))},reset:function(){k=!1,it=null,Rt.set(-1,0,0,0)}}}function n(){let k=!1,rt=!1,it=null,Rt=null,bt=null;return{setReversed:function(Ct){if(rt!==Ct){let Jt=t.get("EXT_clip_control");Ct?Jt.clipControlEXT(Jt.LOWER_LEFT_EXT,Jt.ZERO_TO_ONE_EXT):Jt.clipControlEXT(Jt.LOWER_LEFT_EXT,Jt.NEGATIVE_ONE_TO_ONE_EXT),rt=Ct;let oe=bt;bt=null,this.setClear(oe)}},getReversed:function(){return rt},setTest:function(Ct){Ct?wt(i.DEPTH_TEST):Vt(i.DEPTH_TEST)},setMask:function(Ct){it!==Ct&&!k&&(i.depthMask(Ct),it=Ct)},setFunc:function(Ct){if(rt&&(Ct=y_[Ct]),Rt!==Ct){switch(Ct){case jc:i.depthFunc(i.NEVER);break;case Qc:i.depthFunc(i.ALWAYS);break;case th:i.depthFunc(i.LESS);break;case Lo:i.depthFunc(i.LEQUAL);break;case eh:i.depthFunc(i.EQUAL);break;case nh:i.depthFunc(i.GEQUAL);break;case ih:i.depthFunc(i.GREATER);break;case sh:i.depthFunc(i.NOTEQUAL);break;default:i.depthFunc(i.LEQUAL)}Rt=Ct}},setLocked:function(Ct){k=Ct},setClear:function(Ct){bt!==Ct&&(bt=Ct,rt&&(Ct=1-Ct),i.clearDepth(Ct))},reset:function(){k=!1,it=null,Rt=null,bt=null,rt=!1}}}function s(){let k=!1,rt=null,it=null,Rt=null,bt=null,Ct=null,Jt=null,oe=null,ut=null;return{setTest:function($t){k||($t?wt(i.STENCIL_TEST):Vt(i.STENCIL_TEST))},setMask:function($t){rt!==$t&&!k&&(i.stencilMask($t),rt=$t)},setFunc:function($t,ae,Nt){(it!==$t||Rt!==ae||bt!==Nt)&&(i.stencilFunc($t,ae,Nt),it=$t,Rt=ae,bt=Nt)},setOp:function($t,ae,Nt){(Ct!==$t||Jt!==ae||oe!==Nt)&&(i.stencilOp($t,ae,Nt),Ct=$t,Jt=ae,oe=Nt)},setLocked:function($t){k=$t},setClear:function($t){ut!==$t&&(i.clearStencil($t),ut=$t)},reset:function(){k=!1,rt=null,it=null,Rt=null,bt=null,Ct=null,Jt=null,oe=null,ut=null}}}let r=new e,o=new n,a=new s,l={},c=new WeakMap,h={},u={},d={},f=new WeakMap,p=[],y=null,m=!1,g=null,v=null,E=null,b=null,C=null,A=null,_=null,T=new Ae(0,0,0),O=0,L=!1,I=null,V=null,W=null,D=null,G=null,q=i.getParameter(i.MAX_COMBINED_TEXTURE_IMAGE_UNITS),z=!1,ct=0,K=i.getParameter(i.VERSION);K.indexOf("WebGL")!==-1?(ct=parseFloat(/^WebGL (\d)/.exec(K)[1]),z=ct>=1):K.indexOf("OpenGL ES")!==-1&&(ct=parseFloat(/^OpenGL ES (\d)/.exec(K)[1]),z=ct>=2);let Q=null,et={},ft=i.getParameter(i.SCISSOR_BOX),ht=i.getParameter(i.VIEWPORT),tt=new nn().fromArray(ft),_t=new nn().fromArray(ht);function xt(k,rt,it,Rt){let bt=new Uint8Array(4),Ct=i.createTexture();i.bindTexture(k,Ct),i.texParameteri(k,i.TEXTURE_MIN_FILTER,i.NEAREST),i.texParameteri(k,i.TEXTURE_MAG_FILTER,i.NEAREST);for(let Jt=0;Jt<it;Jt++)k===i.TEXTURE_3D||k===i.TEXTURE_2D_ARRAY?i.texImage3D(rt,0,i.RGBA,1,1,Rt,0,i.RGBA,i.UNSIGNED_BYTE,bt):i.texImage2D(rt+Jt,0,i.RGBA,1,1,0,i.RGBA,i.UNSIGNED_BYTE,bt);return Ct}let Lt={};Lt[i.TEXTURE_2D]=xt(i.TEXTURE_2D,i.TEXTURE_2D,1),Lt[i.TEXTURE_CUBE_MAP]=xt(i.TEXTURE_CUBE_MAP,i.TEXTURE_CUBE_MAP_POSITIVE_X,6),Lt[i.TEXTURE_2D_ARRAY]=xt(i.TEXTURE_2D_ARRAY,i.TEXTURE_2D_ARRAY,1,1),Lt[i.TEXTURE_3D]=xt(i.TEXTURE_3D,i.TEXTURE_3D,1,1),r.setClear(0,0,0,1),o.setClear(1),a.setClear(0),wt(i.DEPTH_TEST),o.setFunc(Lo),Ft(!1),Dt(Df),wt(i.CULL_FACE),vt(Cr);function wt(k){h[k]!==!0&&(i.enable(k),h[k]=!0)}function Vt(k){h[k]!==!1&&(i.disable(k),h[k]=!1)}function ie(k,rt){return d[k]!==rt?(i.bindFramebuffer(k,rt),d[k]=rt,k===i.DRAW_FRAMEBUFFER&&(d[i.FRAMEBUFFER]=rt),k===i.FRAMEBUFFER&&(d[i.DRAW_FRAMEBUFFER]=rt),!0):!1}function Kt(k,rt){let it=p,Rt=!1;if(k){it=f.get(rt),it===void 0&&(it=[],f.set(rt,it));let bt=k.textures;if(it.length!==bt.length||it[0]!==i.COLOR_ATTACHMENT0){for(let Ct=0,Jt=bt.length;Ct<Jt;Ct++)it[Ct]=i.COLOR_ATTACHMENT0+Ct;it.length=bt.length,Rt=!0}}else it[0]!==i.BACK&&(it[0]=i.BACK,Rt=!0);Rt&&i.drawBuffers(it)}function se(k){return y!==k?(i.useProgram(k),y=k,!0):!1}let ne={[Rr]:i.FUNC_ADD,[G0]:i.FUNC_SUBTRACT,[V0]:i.FUNC_REVERSE_SUBTRACT};ne[H0]=i.MIN,ne[W0]=i.MAX;let ot={[X0]:i.ZERO,[Nh]:i.ONE,[$0]:i.SRC_COLOR,[Of]:i.SRC_ALPHA,[j0]:i.SRC_ALPHA_SATURATE,[K0]:i.DST_COLOR,[Y0]:i.DST_ALPHA,[q0]:i.ONE_MINUS_SRC_COLOR,[ul]:i.ONE_MINUS_SRC_ALPHA,[J0]:i.ONE_MINUS_DST_COLOR,[Z0]:i.ONE_MINUS_DST_ALPHA,[Q0]:i.CONSTANT_COLOR,[t_]:i.ONE_MINUS_CONSTANT_COLOR,[e_]:i.CONSTANT_ALPHA,[n_]:i.ONE_MINUS_CONSTANT_ALPHA};function vt(k,rt,it,Rt,bt,Ct,Jt,oe,ut,$t){if(k===Cr){m===!0&&(Vt(i.BLEND),m=!1);return}if(m===!1&&(wt(i.BLEND),m=!0),k!==Dh){if(k!==g||$t!==L){if((v!==Rr||C!==Rr)&&(i.blendEquation(i.FUNC_ADD),v=Rr,C=Rr),$t)switch(k){case Wo:i.blendFuncSeparate(i.ONE,i.ONE_MINUS_SRC_ALPHA,i.ONE,i.ONE_MINUS_SRC_ALPHA);break;case Nf:i.blendFunc(i.ONE,i.ONE);break;case Uf:i.blendFuncSeparate(i.ZERO,i.ONE_MINUS_SRC_COLOR,i.ZERO,i.ONE);break;case kf:i.blendFuncSeparate(i.DST_COLOR,i.ONE_MINUS_SRC_ALPHA,i.ZERO,i.ONE);break;default:le("WebGLState: Invalid blending: ",k);break}else switch(k){case Wo:i.blendFuncSeparate(i.SRC_ALPHA,i.ONE_MINUS_SRC_ALPHA,i.ONE,i.ONE_MINUS_SRC_ALPHA);break;case Nf:i.blendFuncSeparate(i.SRC_ALPHA,i.ONE,i.ONE,i.ONE);break;case Uf:le("WebGLState: SubtractiveBlending requires material.premultipliedAlpha = true");break;case kf:le("WebGLState: MultiplyBlending requires material.premultipliedAlpha = true");break;default:le("WebGLState: Invalid blending: ",k);break}E=null,b=null,A=null,_=null,T.set(0,0,0),O=0,g=k,L=$t}return}bt=bt||rt,Ct=Ct||it,Jt=Jt||Rt,(rt!==v||bt!==C)&&(i.blendEquationSeparate(ne[rt],ne[bt]),v=rt,C=bt),(it!==E||Rt!==b||Ct!==A||Jt!==_)&&(i.blendFuncSeparate(ot[it],ot[Rt],ot[Ct],ot[Jt]),E=it,b=Rt,A=Ct,_=Jt),(oe.equals(T)===!1||ut!==O)&&(i.blendColor(oe.r,oe.g,oe.b,ut),T.copy(oe),O=ut),g=k,L=!1}function yt(k,rt){k.side===jn?Vt(i.CULL_FACE):wt(i.CULL_FACE);let it=k.side===Kn;rt&&(it=!it),Ft(it),k.blending===Wo&&k.transparent===!1?vt(Cr):vt(k.blending,k.blendEquation,k.blendSrc,k.blendDst,k.blendEquationAlpha,k.blendSrcAlpha,k.blendDstAlpha,k.blendColor,k.blendAlpha,k.premultipliedAlpha),o.setFunc(k.depthFunc),o.setTest(k.depthTest),o.setMask(k.depthWrite),r.setMask(k.colorWrite);let Rt=k.stencilWrite;a.setTest(Rt),Rt&&(a.setMask(k.stencilWriteMask),a.setFunc(k.stencilFunc,k.stencilRef,k.stencilFuncMask),a.setOp(k.stencilFail,k.stencilZFail,k.stencilZPass)),Bt(k.polygonOffset,k.polygonOffsetFactor,k.polygonOffsetUnits),k.alphaToCoverage===!0?wt(i.SAMPLE_ALPHA_TO_COVERAGE):Vt(i.SAMPLE_ALPHA_TO_COVERAGE)}function Ft(k){I!==k&&(k?i.frontFace(i.CW):i.frontFace(i.CCW),I=k)}function Dt(k){k!==F0?(wt(i.CULL_FACE),k!==V&&(k===Df?i.cullFace(i.BACK):k===B0?i.cullFace(i.FRONT):i.cullFace(i.FRONT_AND_BACK))):Vt(i.CULL_FACE),V=k}function te(k){k!==W&&(z&&i.lineWidth(k),W=k)}function Bt(k,rt,it){k?(wt(i.POLYGON_OFFSET_FILL),(D!==rt||G!==it)&&(D=rt,G=it,o.getReversed()&&(rt=-rt,it=-it),i.polygonOffset(rt,it))):Vt(i.POLYGON_OFFSET_FILL)}function pe(k){k?wt(i.SCISSOR_TEST):Vt(i.SCISSOR_TEST)}function ue(k){k===void 0&&(k=i.TEXTURE0+q-1),Q!==k&&(i.activeTexture(k),Q=k)}function _e(k,rt,it){it===void 0&&(Q===null?it=i.TEXTURE0+q-1:it=Q);let Rt=et[it];Rt===void 0&&(Rt={type:void 0,texture:void 0},et[it]=Rt),(Rt.type!==k||Rt.texture!==rt)&&(Q!==it&&(i.activeTexture(it),Q=it),i.bindTexture(k,rt||Lt[k]),Rt.type=k,Rt.texture=rt)}function U(){let k=et[Q];k!==void 0&&k.type!==void 0&&(i.bindTexture(k.type,null),k.type=void 0,k.texture=void 0)}function St(){try{i.compressedTexImage2D(...arguments)}catch(k){le("WebGLState:",k)}}function Xt(){try{i.compressedTexImage3D(...arguments)}catch(k){le("WebGLState:",k)}}function ce(){try{i.texSubImage2D(...arguments)}catch(k){le("WebGLState:",k)}}function Tt(){try{i.texSubImage3D(...arguments)}catch(k){le("WebGLState:",k)}}function Ne(){try{i.compressedTexSubImage2D(...arguments)}catch(k){le("WebGLState:",k)}}function Yt(){try{i.compressedTexSubImage3D(...arguments)}catch(k){le("WebGLState:",k)}}function Qt(){try{i.texStorage2D(...arguments)}catch(k){le("WebGLState:",k)}}function R(){try{i.texStorage3D(...arguments)}catch(k){le("WebGLState:",k)}}function S(){try{i.texImage2D(...arguments)}catch(k){le("WebGLState:",k)}}function $(){try{i.texImage3D(...arguments)}catch(k){le("WebGLState:",k)}}function dt(k){return u[k]!==void 0?u[k]:i.getParameter(k)}function at(k,rt){u[k]!==rt&&(i.pixelStorei(k,rt),u[k]=rt)}function Mt(k){tt.equals(k)===!1&&(i.scissor(k.x,k.y,k.z,k.w),tt.copy(k))}function Et(k){_t.equals(k)===!1&&(i.viewport(k.x,k.y,k.z,k.w),_t.copy(k))}function nt(k,rt){let it=c.get(rt);it===void 0&&(it=new WeakMap,c.set(rt,it));let Rt=it.get(k);Rt===void 0&&(Rt=i.getUniformBlockIndex(rt,k.name),i.uniformBlockBinding(rt,Rt,Rt),it.set(k,Rt))}function st(k,rt,it){let bt=c.get(rt).get(k);l[bt]!==it&&(i.bindBufferBase(i.UNIFORM_BUFFER,bt,it),l[bt]=it)}function mt(){i.disable(i.BLEND),i.disable(i.CULL_FACE),i.disable(i.DEPTH_TEST),i.disable(i.POLYGON_OFFSET_FILL),i.disable(i.SCISSOR_TEST),i.disable(i.STENCIL_TEST),i.disable(i.SAMPLE_ALPHA_TO_COVERAGE),i.blendEquation(i.FUNC_ADD),i.blendFunc(i.ONE,i.ZERO),i.blendFuncSeparate(i.ONE,i.ZERO,i.ONE,i.ZERO),i.blendColor(0,0,0,0),i.colorMask(!0,!0,!0,!0),i.clearColor(0,0,0,0),i.depthMask(!0),i.depthFunc(i.LESS),o.setReversed(!1),i.clearDepth(1),i.stencilMask(4294967295),i.stencilFunc(i.ALWAYS,0,4294967295),i.stencilOp(i.KEEP,i.KEEP,i.KEEP),i.clearStencil(0),i.cullFace(i.BACK),i.frontFace(i.CCW),i.polygonOffset(0,0),i.activeTexture(i.TEXTURE0),i.bindFramebuffer(i.FRAMEBUFFER,null),i.bindFramebuffer(i.DRAW_FRAMEBUFFER,null),i.bindFramebuffer(i.READ_FRAMEBUFFER,null),i.useProgram(null),i.lineWidth(1),i.scissor(0,0,i.canvas.width,i.canvas.height),i.viewport(0,0,i.canvas.width,i.canvas.height),i.pixelStorei(i.PACK_ALIGNMENT,4),i.pixelStorei(i.UNPACK_ALIGNMENT,4),i.pixelStorei(i.UNPACK_FLIP_Y_WEBGL,!1),i.pixelStorei(i.UNPACK_PREMULTIPLY_ALPHA_WEBGL,!1),i.pixelStorei(i.UNPACK_COLORSPACE_CONVERSION_WEBGL,i.BROWSER_DEFAULT_WEBGL),i.pixelStorei(i.PACK_ROW_LENGTH,0),i.pixelStorei(i.PACK_SKIP_PIXELS,0),i.pixelStorei(i.PACK_SKIP_ROWS,0),i.pixelStorei(i.UNPACK_ROW_LENGTH,0),i.pixelStorei(i.UNPACK_IMAGE_HEIGHT,0),i.pixelStorei(i.UNPACK_SKIP_PIXELS,0),i.pixelStorei(i.UNPACK_SKIP_ROWS,0),i.pixelStorei(i.UNPACK_SKIP_IMAGES,0),h={},u={},Q=null,et={},d={},l={},f=new WeakMap,p=[],y=null,m=!1,g=null,v=null,E=null,b=null,C=null,A=null,_=null,T=new Ae(0,0,0),O=0,L=!1,I=null,V=null,W=null,D=null,G=null,tt.set(0,0,i.canvas.width,i.canvas.height),_t.set(0,0,i.canvas.width,i.canvas.height),r.reset(),o.reset(),a.reset()}return{buffers:{color:r,depth:o,stencil:a},enable:wt,disable:Vt,bindFramebuffer:ie,drawBuffers:Kt,useProgram:se,setBlending:vt,setMaterial:yt,setFlipSided:Ft,setCullFace:Dt,setLineWidth:te,setPolygonOffset:Bt,setScissorTest:pe,activeTexture:ue,bindTexture:_e,unbindTexture:U,compressedTexImage2D:St,compressedTexImage3D:Xt,texImage2D:S,texImage3D:$,pixelStorei:at,getParameter:dt,updateUBOMapping:nt,uniformBlockBinding:st,texStorage2D:Qt,texStorage3D:R,texSubImage2D:ce,texSubImage3D:Tt,compressedTexSubImage2D:Ne,compressedTexSubImage3D:Yt,scissor:Mt,viewport:Et,reset:mt}}function uA(i,t,e,n,s,r,o){let a=t.has("WEBGL_multisampled_render_to_texture")?t.get("WEBGL_multisampled_render_to_texture"):null,l=typeof navigator>"u"?!1:/OculusBrowser/g.test(navigator.userAgent),c=new gt,h=new WeakMap,u=new Set,d,f=new WeakMap,p=new Set,y=new FinalizationRegistry(R=>p.delete(R)),m=!1;try{m=typeof OffscreenCanvas<"u"&&new OffscreenCanvas(1,1).getContext("2d")!==null}catch{}function g(R,S){return m?new OffscreenCanvas(R,S):Oa("canvas")}function v(R,S,$){let dt=1,at=Qt(R);if((at.width>$||at.height>$)&&(dt=$/Math.max(at.width,at.height)),dt<1)if(typeof HTMLImageElement<"u"&&R instanceof HTMLImageElement||typeof HTMLCanvasElement<"u"&&R instanceof HTMLCanvasElement||typeof ImageBitmap<"u"&&R instanceof ImageBitmap||typeof VideoFrame<"u"&&R instanceof VideoFrame){let Mt=Math.floor(dt*at.width),Et=Math.floor(dt*at.height);d===void 0&&(d=g(Mt,Et));let nt=S?g(Mt,Et):d;return nt.width=Mt,nt.height=Et,nt.getContext("2d").drawImage(R,0,0,Mt,Et),ee("WebGLRenderer: Texture has been resized from ("+at.width+"x"+at.height+") to ("+Mt+"x"+Et+")."),nt}else return"data"in R&&ee("WebGLRenderer: Image in DataTexture is too big ("+at.width+"x"+at.height+")."),R;return R}function E(R){return R.generateMipmaps}function b(R){i.generateMipmap(R)}function C(R){return R.isWebGLCubeRenderTarget?i.TEXTURE_CUBE_MAP:R.isWebGL3DRenderTarget?i.TEXTURE_3D:R.isWebGLArrayRenderTarget||R.isCompressedArrayTexture?i.TEXTURE_2D_ARRAY:i.TEXTURE_2D}function A(R,S,$,dt,at,Mt=!1){if(R!==null){if(i[R]!==void 0)return i[R];ee("WebGLRenderer: Attempt to use non-existing WebGL internal format '"+R+"'")}let Et;dt&&(Et=t.get("EXT_texture_norm16"),Et||ee("WebGLRenderer: Unable to use normalized textures without EXT_texture_norm16 extension"));let nt=S;if(S===i.RED&&($===i.FLOAT&&(nt=i.R32F),$===i.HALF_FLOAT&&(nt=i.R16F),$===i.UNSIGNED_BYTE&&(nt=i.R8),$===i.UNSIGNED_SHORT&&Et&&(nt=Et.R16_EXT),$===i.SHORT&&Et&&(nt=Et.R16_SNORM_EXT)),S===i.RED_INTEGER&&($===i.UNSIGNED_BYTE&&(nt=i.R8UI),$===i.UNSIGNED_SHORT&&(nt=i.R16UI),$===i.UNSIGNED_INT&&(nt=i.R32UI),$===i.BYTE&&(nt=i.R8I),$===i.SHORT&&(nt=i.R16I),$===i.INT&&(nt=i.R32I)),S===i.RG&&($===i.FLOAT&&(nt=i.RG32F),$===i.HALF_FLOAT&&(nt=i.RG16F),$===i.UNSIGNED_BYTE&&(nt=i.RG8),$===i.UNSIGNED_SHORT&&Et&&(nt=Et.RG16_EXT),$===i.SHORT&&Et&&(nt=Et.RG16_SNORM_EXT)),S===i.RG_INTEGER&&($===i.UNSIGNED_BYTE&&(nt=i.RG8UI),$===i.UNSIGNED_SHORT&&(nt=i.RG16UI),$===i.UNSIGNED_INT&&(nt=i.RG32UI),$===i.BYTE&&(nt=i.RG8I),$===i.SHORT&&(nt=i.RG16I),$===i.INT&&(nt=i.RG32I)),S===i.RGB_INTEGER&&($===i.UNSIGNED_BYTE&&(nt=i.RGB8UI),$===i.UNSIGNED_SHORT&&(nt=i.RGB16UI),$===i.UNSIGNED_INT&&(nt=i.RGB32UI),$===i.BYTE&&(nt=i.RGB8I),$===i.SHORT&&(nt=i.RGB16I),$===i.INT&&(nt=i.RGB32I)),S===i.RGBA_INTEGER&&($===i.UNSIGNED_BYTE&&(nt=i.RGBA8UI),$===i.UNSIGNED_SHORT&&(nt=i.RGBA16UI),$===i.UNSIGNED_INT&&(nt=i.RGBA32UI),$===i.BYTE&&(nt=i.RGBA8I),$===i.SHORT&&(nt=i.RGBA16I),$===i.INT&&(nt=i.RGBA32I)),S===i.RGB&&($===i.UNSIGNED_SHORT&&Et&&(nt=Et.RGB16_EXT),$===i.SHORT&&Et&&(nt=Et.RGB16_SNORM_EXT),$===i.UNSIGNED_INT_5_9_9_9_REV&&(nt=i.RGB9_E5),$===i.UNSIGNED_INT_10F_11F_11F_REV&&(nt=i.R11F_G11F_B10F)),S===i.RGBA){let st=Mt?Ua:Me.getTransfer(at);$===i.FLOAT&&(nt=i.RGBA32F),$===i.HALF_FLOAT&&(nt=i.RGBA16F),$===i.UNSIGNED_BYTE&&(nt=st===ke?i.SRGB8_ALPHA8:i.RGBA8),$===i.UNSIGNED_SHORT&&Et&&(nt=Et.RGBA16_EXT),$===i.SHORT&&Et&&(nt=Et.RGBA16_SNORM_EXT),$===i.UNSIGNED_SHORT_4_4_4_4&&(nt=i.RGBA4),$===i.UNSIGNED_SHORT_5_5_5_1&&(nt=i.RGB5_A1)}return(nt===i.R16F||nt===i.R32F||nt===i.RG16F||nt===i.RG32F||nt===i.RGBA16F||nt===i.RGBA32F)&&t.get("EXT_color_buffer_float"),nt}function _(R,S){let $;return R?S===null||S===Vi||S===Ir?$=i.DEPTH24_STENCIL8:S===Hi?$=i.DEPTH32F_STENCIL8:S===qo&&($=i.DEPTH24_STENCIL8,ee("DepthTexture: 16 bit depth attachment is not supported with stencil. Using 24-bit attachment.")):S===null||S===Vi||S===Ir?$=i.DEPTH_COMPONENT24:S===Hi?$=i.DEPTH_COMPONENT32F:S===qo&&($=i.DEPTH_COMPONENT16),$}function T(R,S){return E(R)===!0||R.isFramebufferTexture&&R.minFilter!==Dn&&R.minFilter!==hn?Math.log2(Math.max(S.width,S.height))+1:R.mipmaps.length>0?R.mipmaps.length:R.isCompressedTexture&&Array.isArray(R.image)?S.mipmaps.length:1}function O(R){let S=new WeakRef(R);n.get(R).__ref=S,p.add(S),y.register(R,S,S)}function L(R){let S=n.get(R).__ref;S!==void 0&&(p.delete(S),y.unregister(S))}function I(R){W(R.target)}function V(R){D(R.target)}function W(R){R.removeEventListener("dispose",I),L(R),q(R),R.isVideoTexture&&h.delete(R),R.isHTMLTexture&&u.delete(R)}function D(R){R.removeEventListener("dispose",V),L(R),ct(R)}function G(){for(let R of p){let S=R.deref();S!==void 0&&(S.isRenderTarget===!0?D(S):W(S))}p.clear(),u.clear()}function q(R){let S=n.get(R);if(S.__webglInit===void 0)return;let $=R.source,dt=f.get($);if(dt){let at=dt[S.__cacheKey];at.usedTimes--,at.usedTimes===0&&z(R),Object.keys(dt).length===0&&f.delete($)}n.remove(R)}function z(R){let S=n.get(R);i.deleteTexture(S.__webglTexture);let $=R.source,dt=f.get($);delete dt[S.__cacheKey],o.memory.textures--}function ct(R){let S=n.get(R);S.__depthDisposeCallback&&S.__depthDisposeCallback();let $=R.depthTexture;if($&&$.renderTarget===R&&W($),R.isWebGLCubeRenderTarget)for(let at=0;at<6;at++){if(Array.isArray(S.__webglFramebuffer[at]))for(let Mt=0;Mt<S.__webglFramebuffer[at].length;Mt++)i.deleteFramebuffer(S.__webglFramebuffer[at][Mt]);else i.deleteFramebuffer(S.__webglFramebuffer[at]);S.__webglDepthbuffer&&i.deleteRenderbuffer(S.__webglDepthbuffer[at])}else{if(Array.isArray(S.__webglFramebuffer))for(let at=0;at<S.__webglFramebuffer.length;at++)i.deleteFramebuffer(S.__webglFramebuffer[at]);else i.deleteFramebuffer(S.__webglFramebuffer);if(S.__webglDepthbuffer&&i.deleteRenderbuffer(S.__webglDepthbuffer),S.__webglMultisampledFramebuffer&&i.deleteFramebuffer(S.__webglMultisampledFramebuffer),S.__webglColorRenderbuffer)for(let at=0;at<S.__webglColorRenderbuffer.length;at++)S.__webglColorRenderbuffer[at]&&i.deleteRenderbuffer(S.__webglColorRenderbuffer[at]);S.__webglDepthRenderbuffer&&i.deleteRenderbuffer(S.__webglDepthRenderbuffer)}let dt=R.textures;for(let at=0,Mt=dt.length;at<Mt;at++){let Et=n.get(dt[at]);Et.__webglTexture&&(i.deleteTexture(Et.__webglTexture),o.memory.textures--),n.remove(dt[at])}n.remove(R)}let K=0;function Q(){K=0}function et(){return K}function ft(R){K=R}function ht(){let R=K;return R>=s.maxTextures&&ee("WebGLTextures: Trying to use "+(R+1)+" texture units while this GPU supports only "+s.maxTextures),K+=1,R}function tt(R){let S=[];return S.push(R.wrapS),S.push(R.wrapT),S.push(R.wrapR||0),S.push(R.magFilter),S.push(R.minFilter),S.push(R.anisotropy),S.push(R.internalFormat),S.push(R.format),S.push(R.type),S.push(R.generateMipmaps),S.push(R.mipmapsAutoUpdate),S.push(R.premultiplyAlpha),S.push(R.flipY),S.push(R.unpackAlignment),S.push(R.colorSpace),S.join()}function _t(R,S){let $=n.get(R);if(R.isVideoTexture&&Ne(R),R.isRenderTargetTexture===!1&&R.isExternalTexture!==!0&&R.version>0&&$.__version!==R.version){let dt=R.image;if(dt===null)ee("WebGLRenderer: Texture marked for update but no image data found.");else if(dt.complete===!1)ee("WebGLRenderer: Texture marked for update but image is incomplete");else{yt($,R,S);return}}else R.isExternalTexture&&($.__webglTexture=R.sourceTexture?R.sourceTexture:null);e.bindTexture(i.TEXTURE_2D,$.__webglTexture,i.TEXTURE0+S)}function xt(R,S){let $=n.get(R);if(R.isRenderTargetTexture===!1&&R.version>0&&$.__version!==R.version){yt($,R,S);return}else R.isExternalTexture&&($.__webglTexture=R.sourceTexture?R.sourceTexture:null);e.bindTexture(i.TEXTURE_2D_ARRAY,$.__webglTexture,i.TEXTURE0+S)}function Lt(R,S){let $=n.get(R);if(R.isRenderTargetTexture===!1&&R.version>0&&$.__version!==R.version){yt($,R,S);return}e.bindTexture(i.TEXTURE_3D,$.__webglTexture,i.TEXTURE0+S)}function wt(R,S){let $=n.get(R);if(R.version>0&&$.__version!==R.version){Ft($,R,S);return}e.bindTexture(i.TEXTURE_CUBE_MAP,$.__webglTexture,i.TEXTURE0+S)}let Vt={[rh]:i.REPEAT,[rs]:i.CLAMP_TO_EDGE,[oh]:i.MIRRORED_REPEAT},ie={[Dn]:i.NEAREST,[r_]:i.NEAREST_MIPMAP_NEAREST,[dl]:i.NEAREST_MIPMAP_LINEAR,[hn]:i.LINEAR,[$o]:i.LINEAR_MIPMAP_NEAREST,[Us]:i.LINEAR_MIPMAP_LINEAR},Kt={[c_]:i.NEVER,[np]:i.ALWAYS,[h_]:i.LESS,[tp]:i.LEQUAL,[u_]:i.EQUAL,[ep]:i.GEQUAL,[d_]:i.GREATER,[f_]:i.NOTEQUAL};function se(R,S){if(S.type===Hi&&t.has("OES_texture_float_linear")===!1&&(S.magFilter===hn||S.magFilter===$o||S.magFilter===dl||S.magFilter===Us||S.minFilter===hn||S.minFilter===$o||S.minFilter===dl||S.minFilter===Us)&&ee("WebGLRenderer: Unable to use linear filtering with floating point textures. OES_texture_float_linear not supported on this device."),i.texParameteri(R,i.TEXTURE_WRAP_S,Vt[S.wrapS]),i.texParameteri(R,i.TEXTURE_WRAP_T,Vt[S.wrapT]),(R===i.TEXTURE_3D||R===i.TEXTURE_2D_ARRAY)&&i.texParameteri(R,i.TEXTURE_WRAP_R,Vt[S.wrapR]),i.texParameteri(R,i.TEXTURE_MAG_FILTER,ie[S.magFilter]),i.texParameteri(R,i.TEXTURE_MIN_FILTER,ie[S.minFilter]),S.compareFunction&&(i.texParameteri(R,i.TEXTURE_COMPARE_MODE,i.COMPARE_REF_TO_TEXTURE),i.texParameteri(R,i.TEXTURE_COMPARE_FUNC,Kt[S.compareFunction])),t.has("EXT_texture_filter_anisotropic")===!0){if(S.magFilter===Dn||S.minFilter!==dl&&S.minFilter!==Us||S.type===Hi&&t.has("OES_texture_float_linear")===!1)return;if(S.anisotropy>1||n.get(S).__currentAnisotropy){let $=t.get("EXT_texture_filter_anisotropic");i.texParameterf(R,$.TEXTURE_MAX_ANISOTROPY_EXT,Math.min(S.anisotropy,s.getMaxAnisotropy())),n.get(S).__currentAnisotropy=S.anisotropy}}}function ne(R,S){let $=!1;R.__webglInit===void 0&&(R.__webglInit=!0,S.addEventListener("dispose",I),O(S));let dt=S.source,at=f.get(dt);at===void 0&&(at={},f.set(dt,at));let Mt=tt(S);if(Mt!==R.__cacheKey){at[Mt]===void 0&&(at[Mt]={texture:i.createTexture(),usedTimes:0},o.memory.textures++,$=!0),at[Mt].usedTimes++;let Et=at[R.__cacheKey];Et!==void 0&&(at[R.__cacheKey].usedTimes--,Et.usedTimes===0&&z(S)),R.__cacheKey=Mt,R.__webglTexture=at[Mt].texture}return $}function ot(R,S,$){return Math.floor(Math.floor(R/$)/S)}function vt(R,S,$,dt){let Mt=R.updateRanges;if(Mt.length===0)e.texSubImage2D(i.TEXTURE_2D,0,0,0,S.width,S.height,$,dt,S.data);else{Mt.sort((k,rt)=>k.start-rt.start);let Et=0;for(let k=1;k<Mt.length;k++){let rt=Mt[Et],it=Mt[k],Rt=rt.start+rt.count,bt=ot(it.start,S.width,4),Ct=ot(rt.start,S.width,4);it.start<=Rt+1&&bt===Ct&&ot(it.start+it.count-1,S.width,4)===bt?rt.count=Math.max(rt.count,it.start+it.count-rt.start):(++Et,Mt[Et]=it)}Mt.length=Et+1;let nt=e.getParameter(i.UNPACK_ROW_LENGTH),st=e.getParameter(i.UNPACK_SKIP_PIXELS),mt=e.getParameter(i.UNPACK_SKIP_ROWS);e.pixelStorei(i.UNPACK_ROW_LENGTH,S.width);for(let k=0,rt=Mt.length;k<rt;k++){let it=Mt[k],Rt=Math.floor(it.start/4),bt=Math.ceil(it.count/4),Ct=Rt%S.width,Jt=Math.floor(Rt/S.width),oe=bt,ut=1;e.pixelStorei(i.UNPACK_SKIP_PIXELS,Ct),e.pixelStorei(i.UNPACK_SKIP_ROWS,Jt),e.texSubImage2D(i.TEXTURE_2D,0,Ct,Jt,oe,ut,$,dt,S.data)}R.clearUpdateRanges(),e.pixelStorei(i.UNPACK_ROW_LENGTH,nt),e.pixelStorei(i.UNPACK_SKIP_PIXELS,st),e.pixelStorei(i.UNPACK_SKIP_ROWS,mt)}}function yt(R,S,$){let dt=i.TEXTURE_2D;(S.isDataArrayTexture||S.isCompressedArrayTexture)&&(dt=i.TEXTURE_2D_ARRAY),S.isData3DTexture&&(dt=i.TEXTURE_3D);let at=ne(R,S),Mt=S.source;e.bindTexture(dt,R.__webglTexture,i.TEXTURE0+$);let Et=n.get(Mt);if(Mt.version!==Et.__version||at===!0){if(e.activeTexture(i.TEXTURE0+$),(typeof ImageBitmap<"u"&&S.image instanceof ImageBitmap)===!1){let ut=Me.getPrimaries(Me.workingColorSpace),$t=S.colorSpace===xi?null:Me.getPrimaries(S.colorSpace),ae=S.colorSpace===xi||ut===$t?i.NONE:i.BROWSER_DEFAULT_WEBGL;e.pixelStorei(i.UNPACK_FLIP_Y_WEBGL,S.flipY),e.pixelStorei(i.UNPACK_PREMULTIPLY_ALPHA_WEBGL,S.premultiplyAlpha),e.pixelStorei(i.UNPACK_COLORSPACE_CONVERSION_WEBGL,ae)}e.pixelStorei(i.UNPACK_ALIGNMENT,S.unpackAlignment);let st=v(S.image,!1,s.maxTextureSize);st=Yt(S,st);let mt=r.convert(S.format,S.colorSpace),k=r.convert(S.type),rt=A(S.internalFormat,mt,k,S.normalized,S.colorSpace,S.isVideoTexture);se(dt,S);let it,Rt=S.mipmaps,bt=S.isVideoTexture!==!0,Ct=Et.__version===void 0||at===!0,Jt=Mt.dataReady,oe=T(S,st);if(S.isDepthTexture)rt=_(S.format===ks,S.type),Ct&&(bt?e.texStorage2D(i.TEXTURE_2D,1,rt,st.width,st.height):e.texImage2D(i.TEXTURE_2D,0,rt,st.width,st.height,0,mt,k,null));else if(S.isDataTexture)if(Rt.length>0){bt&&Ct&&e.texStorage2D(i.TEXTURE_2D,oe,rt,Rt[0].width,Rt[0].height);for(let ut=0,$t=Rt.length;ut<$t;ut++)it=Rt[ut],bt?Jt&&e.texSubImage2D(i.TEXTURE_2D,ut,0,0,it.width,it.height,mt,k,it.data):e.texImage2D(i.TEXTURE_2D,ut,rt,it.width,it.height,0,mt,k,it.data);S.generateMipmaps=!1}else bt?(Ct&&e.texStorage2D(i.TEXTURE_2D,oe,rt,st.width,st.height),Jt&&vt(S,st,mt,k)):e.texImage2D(i.TEXTURE_2D,0,rt,st.width,st.height,0,mt,k,st.data);else if(S.isCompressedTexture)if(S.isCompressedArrayTexture){bt&&Ct&&e.texStorage3D(i.TEXTURE_2D_ARRAY,oe,rt,Rt[0].width,Rt[0].height,st.depth);for(let ut=0,$t=Rt.length;ut<$t;ut++)if(it=Rt[ut],S.format!==Xi)if(mt!==null)if(bt){if(Jt)if(S.layerUpdates.size>0){let ae=dp(it.width,it.height,S.format,S.type);for(let Nt of S.layerUpdates){let me=it.data.subarray(Nt*ae/it.data.BYTES_PER_ELEMENT,(Nt+1)*ae/it.data.BYTES_PER_ELEMENT);e.compressedTexSubImage3D(i.TEXTURE_2D_ARRAY,ut,0,0,Nt,it.width,it.height,1,mt,me)}}else e.compressedTexSubImage3D(i.TEXTURE_2D_ARRAY,ut,0,0,0,it.width,it.height,st.depth,mt,it.data)}else e.compressedTexImage3D(i.TEXTURE_2D_ARRAY,ut,rt,it.width,it.height,st.depth,0,it.data,0,0);else ee("WebGLRenderer: Attempt to load unsupported compressed texture format in .uploadTexture()");else bt?Jt&&e.texSubImage3D(i.TEXTURE_2D_ARRAY,ut,0,0,0,it.width,it.height,st.depth,mt,k,it.data):e.texImage3D(i.TEXTURE_2D_ARRAY,ut,rt,it.width,it.height,st.depth,0,mt,k,it.data);S.layerUpdates.size>0&&S.clearLayerUpdates()}else{bt&&Ct&&e.texStorage2D(i.TEXTURE_2D,oe,rt,Rt[0].width,Rt[0].height);for(let ut=0,$t=Rt.length;ut<$t;ut++)it=Rt[ut],S.format!==Xi?mt!==null?bt?Jt&&e.compressedTexSubImage2D(i.TEXTURE_2D,ut,0,0,it.width,it.height,mt,it.data):e.compressedTexImage2D(i.TEXTURE_2D,ut,rt,it.width,it.height,0,it.data):ee("WebGLRenderer: Attempt to load unsupported compressed texture format in .uploadTexture()"):bt?Jt&&e.texSubImage2D(i.TEXTURE_2D,ut,0,0,it.width,it.height,mt,k,it.data):e.texImage2D(i.TEXTURE_2D,ut,rt,it.width,it.height,0,mt,k,it.data)}else if(S.isDataArrayTexture)if(bt){if(Ct&&e.texStorage3D(i.TEXTURE_2D_ARRAY,oe,rt,st.width,st.height,st.depth),Jt)if(S.layerUpdates.size>0){let ut=dp(st.width,st.height,S.format,S.type);for(let $t of S.layerUpdates){let ae=st.data.subarray($t*ut/st.data.BYTES_PER_ELEMENT,($t+1)*ut/st.data.BYTES_PER_ELEMENT);e.texSubImage3D(i.TEXTURE_2D_ARRAY,0,0,0,$t,st.width,st.height,1,mt,k,ae)}S.clearLayerUpdates()}else e.texSubImage3D(i.TEXTURE_2D_ARRAY,0,0,0,0,st.width,st.height,st.depth,mt,k,st.data)}else e.texImage3D(i.TEXTURE_2D_ARRAY,0,rt,st.width,st.height,st.depth,0,mt,k,st.data);else if(S.isData3DTexture)bt?(Ct&&e.texStorage3D(i.TEXTURE_3D,oe,rt,st.width,st.height,st.depth),Jt&&e.texSubImage3D(i.TEXTURE_3D,0,0,0,0,st.width,st.height,st.depth,mt,k,st.data)):e.texImage3D(i.TEXTURE_3D,0,rt,st.width,st.height,st.depth,0,mt,k,st.data);else if(S.isFramebufferTexture){if(Ct)if(bt)e.texStorage2D(i.TEXTURE_2D,oe,rt,st.width,st.height);else{let ut=st.width,$t=st.height;for(let ae=0;ae<oe;ae++)e.texImage2D(i.TEXTURE_2D,ae,rt,ut,$t,0,mt,k,null),ut>>=1,$t>>=1}}else if(S.isHTMLTexture){if("texElementImage2D"in i){let ut=i.canvas;if(ut.hasAttribute("layoutsubtree")||ut.setAttribute("layoutsubtree","true"),st.parentNode!==ut){ut.appendChild(st),u.add(S),ut.onpaint=$t=>{let ae=$t.changedElements;for(let Nt of u)ae.includes(Nt.image)&&(Nt.needsUpdate=!0)},ut.requestPaint();return}if(i.texElementImage2D.length===3)i.texElementImage2D(i.TEXTURE_2D,i.RGBA8,st);else{let ae=i.RGBA,Nt=i.RGBA,me=i.UNSIGNED_BYTE;i.texElementImage2D(i.TEXTURE_2D,0,ae,Nt,me,st)}i.texParameteri(i.TEXTURE_2D,i.TEXTURE_MIN_FILTER,i.LINEAR),i.texParameteri(i.TEXTURE_2D,i.TEXTURE_WRAP_S,i.CLAMP_TO_EDGE),i.texParameteri(i.TEXTURE_2D,i.TEXTURE_WRAP_T,i.CLAMP_TO_EDGE)}}else if(Rt.length>0){if(bt&&Ct){let ut=Qt(Rt[0]);e.texStorage2D(i.TEXTURE_2D,oe,rt,ut.width,ut.height)}for(let ut=0,$t=Rt.length;ut<$t;ut++)it=Rt[ut],bt?Jt&&e.texSubImage2D(i.TEXTURE_2D,ut,0,0,mt,k,it):e.texImage2D(i.TEXTURE_2D,ut,rt,mt,k,it);S.generateMipmaps=!1}else if(bt){if(Ct){let ut=Qt(st);e.texStorage2D(i.TEXTURE_2D,oe,rt,ut.width,ut.height)}Jt&&e.texSubImage2D(i.TEXTURE_2D,0,0,0,mt,k,st)}else e.texImage2D(i.TEXTURE_2D,0,rt,mt,k,st);E(S)&&S.mipmapsAutoUpdate===!0&&b(dt),Et.__version=Mt.version,S.onUpdate&&S.onUpdate(S)}R.__version=S.version}function Ft(R,S,$){if(S.image.length!==6)return;let dt=ne(R,S),at=S.source;e.bindTexture(i.TEXTURE_CUBE_MAP,R.__webglTexture,i.TEXTURE0+$);let Mt=n.get(at);if(at.version!==Mt.__version||dt===!0){e.activeTexture(i.TEXTURE0+$);let Et=Me.getPrimaries(Me.workingColorSpace),nt=S.colorSpace===xi?null:Me.getPrimaries(S.colorSpace),st=S.colorSpace===xi||Et===nt?i.NONE:i.BROWSER_DEFAULT_WEBGL;e.pixelStorei(i.UNPACK_FLIP_Y_WEBGL,S.flipY),e.pixelStorei(i.UNPACK_PREMULTIPLY_ALPHA_WEBGL,S.premultiplyAlpha),e.pixelStorei(i.UNPACK_ALIGNMENT,S.unpackAlignment),e.pixelStorei(i.UNPACK_COLORSPACE_CONVERSION_WEBGL,st);let mt=S.isCompressedTexture||S.image[0].isCompressedTexture,k=S.image[0]&&S.image[0].isDataTexture,rt=[];for(let Nt=0;Nt<6;Nt++)!mt&&!k?rt[Nt]=v(S.image[Nt],!0,s.maxCubemapSize):rt[Nt]=k?S.image[Nt].image:S.image[Nt],rt[Nt]=Yt(S,rt[Nt]);let it=rt[0],Rt=r.convert(S.format,S.colorSpace),bt=r.convert(S.type),Ct=A(S.internalFormat,Rt,bt,S.normalized,S.colorSpace),Jt=S.isVideoTexture!==!0,oe=Mt.__version===void 0||dt===!0,ut=at.dataReady,$t=T(S,it);se(i.TEXTURE_CUBE_MAP,S);let ae;if(S.isDepthTexture){if(Ct=_(S.format===ks,S.type),oe)if(Jt)e.texStorage2D(i.TEXTURE_CUBE_MAP,1,Ct,it.width,it.height);else for(let Nt=0;Nt<6;Nt++)e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,0,Ct,it.width,it.height,0,Rt,bt,null)}else if(mt){Jt&&oe&&e.texStorage2D(i.TEXTURE_CUBE_MAP,$t,Ct,it.width,it.height);for(let Nt=0;Nt<6;Nt++){ae=rt[Nt].mipmaps;for(let me=0;me<ae.length;me++){let Xe=ae[me];S.format!==Xi?Rt!==null?Jt?ut&&e.compressedTexSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,me,0,0,Xe.width,Xe.height,Rt,Xe.data):e.compressedTexImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,me,Ct,Xe.width,Xe.height,0,Xe.data):ee("WebGLRenderer: Attempt to load unsupported compressed texture format in .setTextureCube()"):Jt?ut&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,me,0,0,Xe.width,Xe.height,Rt,bt,Xe.data):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,me,Ct,Xe.width,Xe.height,0,Rt,bt,Xe.data)}}}else{if(ae=S.mipmaps,Jt&&oe){ae.length>0&&$t++;let Nt=Qt(rt[0]);e.texStorage2D(i.TEXTURE_CUBE_MAP,$t,Ct,Nt.width,Nt.height)}for(let Nt=0;Nt<6;Nt++)if(k){Jt?ut&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,0,0,0,rt[Nt].width,rt[Nt].height,Rt,bt,rt[Nt].data):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,0,Ct,rt[Nt].width,rt[Nt].height,0,Rt,bt,rt[Nt].data);for(let me=0;me<ae.length;me++){let Gn=ae[me].image[Nt].image;Jt?ut&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,me+1,0,0,Gn.width,Gn.height,Rt,bt,Gn.data):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,me+1,Ct,Gn.width,Gn.height,0,Rt,bt,Gn.data)}}else{Jt?ut&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,0,0,0,Rt,bt,rt[Nt]):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,0,Ct,Rt,bt,rt[Nt]);for(let me=0;me<ae.length;me++){let Xe=ae[me];Jt?ut&&e.texSubImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,me+1,0,0,Rt,bt,Xe.image[Nt]):e.texImage2D(i.TEXTURE_CUBE_MAP_POSITIVE_X+Nt,me+1,Ct,Rt,bt,Xe.image[Nt])}}}E(S)&&S.mipmapsAutoUpdate===!0&&b(i.TEXTURE_CUBE_MAP),Mt.__version=at.version,S.onUpdate&&S.onUpdate(S)}R.__version=S.version}function Dt(R,S,$,dt,at,Mt){let Et=r.convert($.format,$.colorSpace),nt=r.convert($.type),st=A($.internalFormat,Et,nt,$.normalized,$.colorSpace),mt=n.get(S),k=n.get($);if(k.__renderTarget=S,!mt.__hasExternalTextures){let rt=Math.max(1,S.width>>Mt),it=Math.max(1,S.height>>Mt);at===i.TEXTURE_3D||at===i.TEXTURE_2D_ARRAY?e.texImage3D(at,Mt,st,rt,it,S.depth,0,Et,nt,null):e.texImage2D(at,Mt,st,rt,it,0,Et,nt,null)}e.bindFramebuffer(i.FRAMEBUFFER,R),Tt(S)?a.framebufferTexture2DMultisampleEXT(i.FRAMEBUFFER,dt,at,k.__webglTexture,0,ce(S)):(at===i.TEXTURE_2D||at>=i.TEXTURE_CUBE_MAP_POSITIVE_X&&at<=i.TEXTURE_CUBE_MAP_NEGATIVE_Z)&&i.framebufferTexture2D(i.FRAMEBUFFER,dt,at,k.__webglTexture,Mt),e.bindFramebuffer(i.FRAMEBUFFER,null)}function te(R,S,$){if(i.bindRenderbuffer(i.RENDERBUFFER,R),S.depthBuffer){let dt=S.depthTexture,at=dt&&dt.isDepthTexture?dt.type:null,Mt=_(S.stencilBuffer,at),Et=S.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT;Tt(S)?a.renderbufferStorageMultisampleEXT(i.RENDERBUFFER,ce(S),Mt,S.width,S.height):$?i.renderbufferStorageMultisample(i.RENDERBUFFER,ce(S),Mt,S.width,S.height):i.renderbufferStorage(i.RENDERBUFFER,Mt,S.width,S.height),i.framebufferRenderbuffer(i.FRAMEBUFFER,Et,i.RENDERBUFFER,R)}else{let dt=S.textures;for(let at=0;at<dt.length;at++){let Mt=dt[at],Et=r.convert(Mt.format,Mt.colorSpace),nt=r.convert(Mt.type),st=A(Mt.internalFormat,Et,nt,Mt.normalized,Mt.colorSpace);Tt(S)?a.renderbufferStorageMultisampleEXT(i.RENDERBUFFER,ce(S),st,S.width,S.height):$?i.renderbufferStorageMultisample(i.RENDERBUFFER,ce(S),st,S.width,S.height):i.renderbufferStorage(i.RENDERBUFFER,st,S.width,S.height)}}i.bindRenderbuffer(i.RENDERBUFFER,null)}function Bt(R,S,$){let dt=S.isWebGLCubeRenderTarget===!0;if(e.bindFramebuffer(i.FRAMEBUFFER,R),!(S.depthTexture&&S.depthTexture.isDepthTexture))throw new Error("THREE.WebGLTextures: renderTarget.depthTexture must be an instance of THREE.DepthTexture.");let at=n.get(S.depthTexture);at.__renderTarget=S;let Mt=dt?S.depthTexture.image[0]:S.depthTexture.image;(!at.__webglTexture||Mt.width!==S.width||Mt.height!==S.height)&&(Mt.width=S.width,Mt.height=S.height,S.depthTexture.needsUpdate=!0),dt?wt(S.depthTexture,0):_t(S.depthTexture,0);let Et=at.__webglTexture,nt=ce(S),st=dt?i.TEXTURE_CUBE_MAP_POSITIVE_X+$:i.TEXTURE_2D,mt=S.depthTexture.format===ks?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT;if(S.depthTexture.format===Is)Tt(S)?a.framebufferTexture2DMultisampleEXT(i.FRAMEBUFFER,mt,st,Et,0,nt):i.framebufferTexture2D(i.FRAMEBUFFER,mt,st,Et,0);else if(S.depthTexture.format===ks)Tt(S)?a.framebufferTexture2DMultisampleEXT(i.FRAMEBUFFER,mt,st,Et,0,nt):i.framebufferTexture2D(i.FRAMEBUFFER,mt,st,Et,0);else throw new Error("THREE.WebGLTextures: Unknown depthTexture format.")}function pe(R){let S=n.get(R),$=R.isWebGLCubeRenderTarget===!0;if(S.__boundDepthTexture!==R.depthTexture){let dt=R.depthTexture;if(S.__depthDisposeCallback&&S.__depthDisposeCallback(),dt){let at=()=>{delete S.__boundDepthTexture,delete S.__depthDisposeCallback,dt.removeEventListener("dispose",at)};dt.addEventListener("dispose",at),S.__depthDisposeCallback=at}S.__boundDepthTexture=dt}if(R.depthTexture&&!S.__autoAllocateDepthBuffer)if($)for(let dt=0;dt<6;dt++)Bt(S.__webglFramebuffer[dt],R,dt);else R.texture.mipmaps.length>0?Bt(S.__webglFramebuffer[0],R,0):Bt(S.__webglFramebuffer,R,0);else if($){S.__webglDepthbuffer=[];for(let dt=0;dt<6;dt++)if(e.bindFramebuffer(i.FRAMEBUFFER,S.__webglFramebuffer[dt]),S.__webglDepthbuffer[dt]===void 0)S.__webglDepthbuffer[dt]=i.createRenderbuffer(),te(S.__webglDepthbuffer[dt],R,!1);else{let at=R.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT,Mt=S.__webglDepthbuffer[dt];i.bindRenderbuffer(i.RENDERBUFFER,Mt),i.framebufferRenderbuffer(i.FRAMEBUFFER,at,i.RENDERBUFFER,Mt)}}else if(R.texture.mipmaps.length>0?e.bindFramebuffer(i.FRAMEBUFFER,S.__webglFramebuffer[0]):e.bindFramebuffer(i.FRAMEBUFFER,S.__webglFramebuffer),S.__webglDepthbuffer===void 0)S.__webglDepthbuffer=i.createRenderbuffer(),te(S.__webglDepthbuffer,R,!1);else{let at=R.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT,Mt=S.__webglDepthbuffer;i.bindRenderbuffer(i.RENDERBUFFER,Mt),i.framebufferRenderbuffer(i.FRAMEBUFFER,at,i.RENDERBUFFER,Mt)}e.bindFramebuffer(i.FRAMEBUFFER,null)}function ue(R,S,$){let dt=n.get(R);S!==void 0&&Dt(dt.__webglFramebuffer,R,R.texture,i.COLOR_ATTACHMENT0,i.TEXTURE_2D,0),$!==void 0&&pe(R)}function _e(R){let S=R.texture,$=n.get(R),dt=n.get(S);R.addEventListener("dispose",V),O(R);let at=R.textures,Mt=R.isWebGLCubeRenderTarget===!0,Et=at.length>1;if(Et||(dt.__webglTexture===void 0&&(dt.__webglTexture=i.createTexture()),dt.__version=S.version,o.memory.textures++),Mt){$.__webglFramebuffer=[];for(let nt=0;nt<6;nt++)if(S.mipmaps.length>0){$.__webglFramebuffer[nt]=[];for(let st=0;st<S.mipmaps.length;st++)$.__webglFramebuffer[nt][st]=i.createFramebuffer()}else $.__webglFramebuffer[nt]=i.createFramebuffer()}else{if(S.mipmaps.length>0){$.__webglFramebuffer=[];for(let nt=0;nt<S.mipmaps.length;nt++)$.__webglFramebuffer[nt]=i.createFramebuffer()}else $.__webglFramebuffer=i.createFramebuffer();if(Et)for(let nt=0,st=at.length;nt<st;nt++){let mt=n.get(at[nt]);mt.__webglTexture===void 0&&(mt.__webglTexture=i.createTexture(),o.memory.textures++)}if(R.samples>0&&Tt(R)===!1){$.__webglMultisampledFramebuffer=i.createFramebuffer(),$.__webglColorRenderbuffer=[],e.bindFramebuffer(i.FRAMEBUFFER,$.__webglMultisampledFramebuffer);for(let nt=0;nt<at.length;nt++){let st=at[nt];$.__webglColorRenderbuffer[nt]=i.createRenderbuffer(),i.bindRenderbuffer(i.RENDERBUFFER,$.__webglColorRenderbuffer[nt]);let mt=r.convert(st.format,st.colorSpace),k=r.convert(st.type),rt=A(st.internalFormat,mt,k,st.normalized,st.colorSpace,R.isXRRenderTarget===!0),it=ce(R);i.renderbufferStorageMultisample(i.RENDERBUFFER,it,rt,R.width,R.height),i.framebufferRenderbuffer(i.FRAMEBUFFER,i.COLOR_ATTACHMENT0+nt,i.RENDERBUFFER,$.__webglColorRenderbuffer[nt])}i.bindRenderbuffer(i.RENDERBUFFER,null),R.depthBuffer&&($.__webglDepthRenderbuffer=i.createRenderbuffer(),te($.__webglDepthRenderbuffer,R,!0)),e.bindFramebuffer(i.FRAMEBUFFER,null)}}if(Mt){e.bindTexture(i.TEXTURE_CUBE_MAP,dt.__webglTexture),se(i.TEXTURE_CUBE_MAP,S);for(let nt=0;nt<6;nt++)if(S.mipmaps.length>0)for(let st=0;st<S.mipmaps.length;st++)Dt($.__webglFramebuffer[nt][st],R,S,i.COLOR_ATTACHMENT0,i.TEXTURE_CUBE_MAP_POSITIVE_X+nt,st);else Dt($.__webglFramebuffer[nt],R,S,i.COLOR_ATTACHMENT0,i.TEXTURE_CUBE_MAP_POSITIVE_X+nt,0);E(S)?b(i.TEXTURE_CUBE_MAP):S.mipmaps.length>0&&i.texParameteri(i.TEXTURE_CUBE_MAP,i.TEXTURE_MAX_LEVEL,S.mipmaps.length-1),e.unbindTexture()}else if(Et){for(let nt=0,st=at.length;nt<st;nt++){let mt=at[nt],k=n.get(mt),rt=i.TEXTURE_2D;(R.isWebGL3DRenderTarget||R.isWebGLArrayRenderTarget)&&(rt=R.isWebGL3DRenderTarget?i.TEXTURE_3D:i.TEXTURE_2D_ARRAY),e.bindTexture(rt,k.__webglTexture),se(rt,mt),Dt($.__webglFramebuffer,R,mt,i.COLOR_ATTACHMENT0+nt,rt,0),E(mt)&&b(rt)}e.unbindTexture()}else{let nt=i.TEXTURE_2D;if((R.isWebGL3DRenderTarget||R.isWebGLArrayRenderTarget)&&(nt=R.isWebGL3DRenderTarget?i.TEXTURE_3D:i.TEXTURE_2D_ARRAY),e.bindTexture(nt,dt.__webglTexture),se(nt,S),S.mipmaps.length>0)for(let st=0;st<S.mipmaps.length;st++)Dt($.__webglFramebuffer[st],R,S,i.COLOR_ATTACHMENT0,nt,st);else Dt($.__webglFramebuffer,R,S,i.COLOR_ATTACHMENT0,nt,0);E(S)?b(nt):S.mipmaps.length>0&&i.texParameteri(nt,i.TEXTURE_MAX_LEVEL,S.mipmaps.length-1),e.unbindTexture()}R.depthBuffer&&pe(R)}function U(R){let S=R.textures;for(let $=0,dt=S.length;$<dt;$++){let at=S[$];if(E(at)&&at.mipmapsAutoUpdate===!0){let Mt=C(R),Et=n.get(at).__webglTexture;e.bindTexture(Mt,Et),b(Mt),e.unbindTexture()}}}let St=[];function Xt(R){if(R.samples>0){if(Tt(R)===!1){let S=R.textures,$=R.width,dt=R.height,at=i.COLOR_BUFFER_BIT,Mt=R.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT,Et=n.get(R),nt=S.length>1;if(nt)for(let mt=0;mt<S.length;mt++)e.bindFramebuffer(i.FRAMEBUFFER,Et.__webglMultisampledFramebuffer),i.framebufferRenderbuffer(i.FRAMEBUFFER,i.COLOR_ATTACHMENT0+mt,i.RENDERBUFFER,null),e.bindFramebuffer(i.FRAMEBUFFER,Et.__webglFramebuffer),i.framebufferTexture2D(i.DRAW_FRAMEBUFFER,i.COLOR_ATTACHMENT0+mt,i.TEXTURE_2D,null,0);e.bindFramebuffer(i.READ_FRAMEBUFFER,Et.__webglMultisampledFramebuffer),R.texture.mipmaps.length>0?e.bindFramebuffer(i.DRAW_FRAMEBUFFER,Et.__webglFramebuffer[0]):e.bindFramebuffer(i.DRAW_FRAMEBUFFER,Et.__webglFramebuffer);for(let mt=0;mt<S.length;mt++){if(R.resolveDepthBuffer&&(R.depthBuffer&&(at|=i.DEPTH_BUFFER_BIT),R.stencilBuffer&&R.resolveStencilBuffer&&(at|=i.STENCIL_BUFFER_BIT)),nt){i.framebufferRenderbuffer(i.READ_FRAMEBUFFER,i.COLOR_ATTACHMENT0,i.RENDERBUFFER,Et.__webglColorRenderbuffer[mt]);let k=n.get(S[mt]).__webglTexture;i.framebufferTexture2D(i.DRAW_FRAMEBUFFER,i.COLOR_ATTACHMENT0,i.TEXTURE_2D,k,0)}i.blitFramebuffer(0,0,$,dt,0,0,$,dt,at,i.NEAREST),l===!0&&(St.length=0,St.push(i.COLOR_ATTACHMENT0+mt),R.depthBuffer&&R.storeMultisampledDepthBuffer===!1&&St.push(Mt),i.invalidateFramebuffer(i.READ_FRAMEBUFFER,St))}if(e.bindFramebuffer(i.READ_FRAMEBUFFER,null),e.bindFramebuffer(i.DRAW_FRAMEBUFFER,null),nt)for(let mt=0;mt<S.length;mt++){e.bindFramebuffer(i.FRAMEBUFFER,Et.__webglMultisampledFramebuffer),i.framebufferRenderbuffer(i.FRAMEBUFFER,i.COLOR_ATTACHMENT0+mt,i.RENDERBUFFER,Et.__webglColorRenderbuffer[mt]);let k=n.get(S[mt]).__webglTexture;e.bindFramebuffer(i.FRAMEBUFFER,Et.__webglFramebuffer),i.framebufferTexture2D(i.DRAW_FRAMEBUFFER,i.COLOR_ATTACHMENT0+mt,i.TEXTURE_2D,k,0)}e.bindFramebuffer(i.DRAW_FRAMEBUFFER,Et.__webglMultisampledFramebuffer)}else if(R.depthBuffer&&R.storeMultisampledDepthBuffer===!1&&l){let S=R.stencilBuffer?i.DEPTH_STENCIL_ATTACHMENT:i.DEPTH_ATTACHMENT;i.invalidateFramebuffer(i.DRAW_FRAMEBUFFER,[S])}}}function ce(R){return Math.min(s.maxSamples,R.samples)}function Tt(R){let S=n.get(R);return R.samples>0&&t.has("WEBGL_multisampled_render_to_texture")===!0&&S.__useRenderToTexture!==!1}function Ne(R){let S=o.render.frame;h.get(R)!==S&&(h.set(R,S),R.update())}function Yt(R,S){let $=R.colorSpace,dt=R.format,at=R.type;return R.isCompressedTexture===!0||R.isVideoTexture===!0||$!==Na&&$!==xi&&(Me.getTransfer($)===ke?(dt!==Xi||at!==yi)&&ee("WebGLTextures: sRGB encoded textures have to use RGBAFormat and UnsignedByteType."):le("WebGLTextures: Unsupported texture color space:",$)),S}function Qt(R){return typeof HTMLImageElement<"u"&&R instanceof HTMLImageElement?(c.width=R.naturalWidth||R.width,c.height=R.naturalHeight||R.height):typeof VideoFrame<"u"&&R instanceof VideoFrame?(c.width=R.displayWidth,c.height=R.displayHeight):(c.width=R.width,c.height=R.height),c}this.allocateTextureUnit=ht,this.resetTextureUnits=Q,this.getTextureUnits=et,this.setTextureUnits=ft,this.setTexture2D=_t,this.setTexture2DArray=xt,this.setTexture3D=Lt,this.setTextureCube=wt,this.rebindTextures=ue,this.setupRenderTarget=_e,this.updateRenderTargetMipmap=U,this.updateMultisampleRenderTarget=Xt,this.setupDepthRenderbuffer=pe,this.setupFrameBufferTexture=Dt,this.useMultisampledRTT=Tt,this.dispose=G}function dA(i,t){function e(n,s=xi){let r,o=Me.getTransfer(s);if(n===yi)return i.UNSIGNED_BYTE;if(n===Fh)return i.UNSIGNED_SHORT_4_4_4_4;if(n===Bh)return i.UNSIGNED_SHORT_5_5_5_1;if(n===Zf)return i.UNSIGNED_INT_5_9_9_9_REV;if(n===Kf)return i.UNSIGNED_INT_10F_11F_11F_REV;if(n===qf)return i.BYTE;if(n===Yf)return i.SHORT;if(n===qo)return i.UNSIGNED_SHORT;if(n===Oh)return i.INT;if(n===Vi)return i.UNSIGNED_INT;if(n===Hi)return i.FLOAT;if(n===Wi)return i.HALF_FLOAT;if(n===Jf)return i.ALPHA;if(n===jf)return i.RGB;if(n===Xi)return i.RGBA;if(n===Is)return i.DEPTH_COMPONENT;if(n===ks)return i.DEPTH_STENCIL;if(n===fl)return i.RED;if(n===zh)return i.RED_INTEGER;if(n===ar)return i.RG;if(n===Gh)return i.RG_INTEGER;if(n===Vh)return i.RGBA_INTEGER;if(n===pl||n===ml||n===gl||n===_l)if(o===ke)if(r=t.get("WEBGL_compressed_texture_s3tc_srgb"),r!==null){if(n===pl)return r.COMPRESSED_SRGB_S3TC_DXT1_EXT;if(n===ml)return r.COMPRESSED_SRGB_ALPHA_S3TC_DXT1_EXT;if(n===gl)return r.COMPRESSED_SRGB_ALPHA_S3TC_DXT3_EXT;if(n===_l)return r.COMPRESSED_SRGB_ALPHA_S3TC_DXT5_EXT}else return null;else if(r=t.get("WEBGL_compressed_texture_s3tc"),r!==null){if(n===pl)return r.COMPRESSED_RGB_S3TC_DXT1_EXT;if(n===ml)return r.COMPRESSED_RGBA_S3TC_DXT1_EXT;if(n===gl)return r.COMPRESSED_RGBA_S3TC_DXT3_EXT;if(n===_l)return r.COMPRESSED_RGBA_S3TC_DXT5_EXT}else return null;if(n===Hh||n===Wh||n===Xh||n===$h)if(r=t.get("WEBGL_compressed_texture_pvrtc"),r!==null){if(n===Hh)return r.COMPRESSED_RGB_PVRTC_4BPPV1_IMG;if(n===Wh)return r.COMPRESSED_RGB_PVRTC_2BPPV1_IMG;if(n===Xh)return r.COMPRESSED_RGBA_PVRTC_4BPPV1_IMG;if(n===$h)return r.COMPRESSED_RGBA_PVRTC_2BPPV1_IMG}else return null;if(n===qh||n===Yh||n===Zh||n===Kh||n===Jh||n===yl||n===jh)if(r=t.get("WEBGL_compressed_texture_etc"),r!==null){if(n===qh||n===Yh)return o===ke?r.COMPRESSED_SRGB8_ETC2:r.COMPRESSED_RGB8_ETC2;if(n===Zh)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ETC2_EAC:r.COMPRESSED_RGBA8_ETC2_EAC;if(n===Kh)return r.COMPRESSED_R11_EAC;if(n===Jh)return r.COMPRESSED_SIGNED_R11_EAC;if(n===yl)return r.COMPRESSED_RG11_EAC;if(n===jh)return r.COMPRESSED_SIGNED_RG11_EAC}else return null;if(n===Qh||n===tu||n===eu||n===nu||n===iu||n===su||n===ru||n===ou||n===au||n===lu||n===cu||n===hu||n===uu||n===du)if(r=t.get("WEBGL_compressed_texture_astc"),r!==null){if(n===Qh)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_4x4_KHR:r.COMPRESSED_RGBA_ASTC_4x4_KHR;if(n===tu)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_5x4_KHR:r.COMPRESSED_RGBA_ASTC_5x4_KHR;if(n===eu)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_5x5_KHR:r.COMPRESSED_RGBA_ASTC_5x5_KHR;if(n===nu)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_6x5_KHR:r.COMPRESSED_RGBA_ASTC_6x5_KHR;if(n===iu)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_6x6_KHR:r.COMPRESSED_RGBA_ASTC_6x6_KHR;if(n===su)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_8x5_KHR:r.COMPRESSED_RGBA_ASTC_8x5_KHR;if(n===ru)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_8x6_KHR:r.COMPRESSED_RGBA_ASTC_8x6_KHR;if(n===ou)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_8x8_KHR:r.COMPRESSED_RGBA_ASTC_8x8_KHR;if(n===au)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_10x5_KHR:r.COMPRESSED_RGBA_ASTC_10x5_KHR;if(n===lu)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_10x6_KHR:r.COMPRESSED_RGBA_ASTC_10x6_KHR;if(n===cu)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_10x8_KHR:r.COMPRESSED_RGBA_ASTC_10x8_KHR;if(n===hu)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_10x10_KHR:r.COMPRESSED_RGBA_ASTC_10x10_KHR;if(n===uu)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_12x10_KHR:r.COMPRESSED_RGBA_ASTC_12x10_KHR;if(n===du)return o===ke?r.COMPRESSED_SRGB8_ALPHA8_ASTC_12x12_KHR:r.COMPRESSED_RGBA_ASTC_12x12_KHR}else return null;if(n===fu||n===pu||n===mu)if(r=t.get("EXT_texture_compression_bptc"),r!==null){if(n===fu)return o===ke?r.COMPRESSED_SRGB_ALPHA_BPTC_UNORM_EXT:r.COMPRESSED_RGBA_BPTC_UNORM_EXT;if(n===pu)return r.COMPRESSED_RGB_BPTC_SIGNED_FLOAT_EXT;if(n===mu)return r.COMPRESSED_RGB_BPTC_UNSIGNED_FLOAT_EXT}else return null;if(n===gu||n===_u||n===xl||n===yu)if(r=t.get("EXT_texture_compression_rgtc"),r!==null){if(n===gu)return r.COMPRESSED_RED_RGTC1_EXT;if(n===_u)return r.COMPRESSED_SIGNED_RED_RGTC1_EXT;if(n===xl)return r.COMPRESSED_RED_GREEN_RGTC2_EXT;if(n===yu)return r.COMPRESSED_SIGNED_RED_GREEN_RGTC2_EXT}else return null;return n===Ir?i.UNSIGNED_INT_24_8:i[n]!==void 0?i[n]:null}return{convert:e}}var fA=`
void main() {

	gl_Position = vec4( position, 1.0 );

}`,pA=`
uniform sampler2DArray depthColor;
uniform float depthWidth;
uniform float depthHeight;

void main() {

	vec2 coord = vec2( gl_FragCoord.x / depthWidth, gl_FragCoord.y / depthHeight );

	if ( coord.x >= 1.0 ) {

		gl_FragDepth = texture( depthColor, vec3( coord.x - 1.0, coord.y, 1 ) ).r;

	} else {

		gl_FragDepth = texture( depthColor, vec3( coord.x, coord.y, 0 ) ).r;

	}

}`,bp=class{constructor(){this.texture=null,this.mesh=null,this.depthNear=0,this.depthFar=0}init(t,e){if(this.texture===null){let n=new $a(t.texture);(t.depthNear!==e.depthNear||t.depthFar!==e.depthFar)&&(this.depthNear=t.depthNear,this.depthFar=t.depthFar),this.texture=n}}getMesh(t){if(this.texture!==null&&this.mesh===null){let e=t.cameras[0].viewport,n=new Jn({vertexShader:fA,fragmentShader:pA,uniforms:{depthColor:{value:this.texture},depthWidth:{value:e.z},depthHeight:{value:e.w}}});this.mesh=new kn(new Ns(20,20),n)}return this.mesh}reset(){this.texture=null,this.mesh=null}getDepthTexture(){return this.texture}},Sp=class extends zi{constructor(t,e){super();let n=this,s=null,r=1,o=null,a="local-floor",l=1,c=null,h=null,u=null,d=null,f=null,p=null,y=typeof XRWebGLBinding<"u",m=new bp,g={},v=e.getContextAttributes(),E=null,b=null,C=[],A=[],_=new gt,T=null,O=null,L=new qn;L.viewport=new nn;let I=new qn;I.viewport=new nn;let V=[L,I],W=new Lh,D=null,G=null;this.cameraAutoUpdate=!0,this.enabled=!1,this.isPresenting=!1,this.getController=function(tt){let _t=C[tt];return _t===void 0&&(_t=new ko,C[tt]=_t),_t.getTargetRaySpace()},this.getControllerGrip=function(tt){let _t=C[tt];return _t===void 0&&(_t=new ko,C[tt]=_t),_t.getGripSpace()},this.getHand=function(tt){let _t=C[tt];return _t===void 0&&(_t=new ko,C[tt]=_t),_t.getHandSpace()};function q(tt){let _t=A.indexOf(tt.inputSource);if(_t===-1)return;let xt=C[_t];xt!==void 0&&(xt.update(tt.inputSource,tt.frame,c||o),xt.dispatchEvent({type:tt.type,data:tt.inputSource}))}function z(){s.removeEventListener("select",q),s.removeEventListener("selectstart",q),s.removeEventListener("selectend",q),s.removeEventListener("squeeze",q),s.removeEventListener("squeezestart",q),s.removeEventListener("squeezeend",q),s.removeEventListener("end",z),s.removeEventListener("inputsourceschange",ct);for(let tt=0;tt<C.length;tt++){let _t=A[tt];_t!==null&&(A[tt]=null,C[tt].disconnect(_t))}D=null,G=null,m.reset();for(let tt in g)delete g[tt];if(t.setRenderTarget(E),f=null,d=null,u=null,s=null,b=null,ht.stop(),n.isPresenting=!1,t.setPixelRatio(T),t.setSize(_.width,_.height,!1),O!==null){let tt=O.camera;tt.fov=O.fov,tt.zoom=O.zoom,tt.updateProjectionMatrix(),O=null}n.dispatchEvent({type:"sessionend"})}this.setFramebufferScaleFactor=function(tt){r=tt,n.isPresenting===!0&&ee("WebXRManager: Cannot change framebuffer scale while presenting.")},this.setReferenceSpaceType=function(tt){a=tt,n.isPresenting===!0&&ee("WebXRManager: Cannot change reference space type while presenting.")},this.getReferenceSpace=function(){return c||o},this.setReferenceSpace=function(tt){c=tt},this.getBaseLayer=function(){return d!==null?d:f},this.getBinding=function(){return u===null&&y&&(u=new XRWebGLBinding(s,e)),u},this.getFrame=function(){return p},this.getSession=function(){return s},this.setSession=async function(tt){if(s=tt,s!==null){if(E=t.getRenderTarget(),s.addEventListener("select",q),s.addEventListener("selectstart",q),s.addEventListener("selectend",q),s.addEventListener("squeeze",q),s.addEventListener("squeezestart",q),s.addEventListener("squeezeend",q),s.addEventListener("end",z),s.addEventListener("inputsourceschange",ct),v.xrCompatible!==!0&&await e.makeXRCompatible(),T=t.getPixelRatio(),t.getSize(_),y&&"createProjectionLayer"in XRWebGLBinding.prototype){let xt=null,Lt=null,wt=null;v.depth&&(wt=v.stencil?e.DEPTH24_STENCIL8:e.DEPTH_COMPONENT24,xt=v.stencil?ks:Is,Lt=v.stencil?Ir:Vi);let Vt={colorFormat:e.RGBA8,depthFormat:wt,scaleFactor:r};u=this.getBinding(),d=u.createProjectionLayer(Vt),s.updateRenderState({layers:[d]}),t.setPixelRatio(1),t.setSize(d.textureWidth,d.textureHeight,!1),b=new fi(d.textureWidth,d.textureHeight,{format:Xi,type:yi,depthTexture:new Ds(d.textureWidth,d.textureHeight,Lt,void 0,void 0,void 0,void 0,void 0,void 0,xt),stencilBuffer:v.stencil,colorSpace:t.outputColorSpace,samples:v.antialias?4:0,resolveDepthBuffer:d.ignoreDepthValues===!1,resolveStencilBuffer:d.ignoreDepthValues===!1,storeMultisampledDepthBuffer:d.ignoreDepthValues===!1,storeMultisampledStencilBuffer:d.ignoreDepthValues===!1})}else{let xt={antialias:v.antialias,alpha:!0,depth:v.depth,stencil:v.stencil,framebufferScaleFactor:r};f=new XRWebGLLayer(s,e,xt),s.updateRenderState({baseLayer:f}),t.setPixelRatio(1),t.setSize(f.framebufferWidth,f.framebufferHeight,!1),b=new fi(f.framebufferWidth,f.framebufferHeight,{format:Xi,type:yi,colorSpace:t.outputColorSpace,stencilBuffer:v.stencil,resolveDepthBuffer:f.ignoreDepthValues===!1,resolveStencilBuffer:f.ignoreDepthValues===!1,storeMultisampledDepthBuffer:f.ignoreDepthValues===!1,storeMultisampledStencilBuffer:f.ignoreDepthValues===!1})}b.isXRRenderTarget=!0,this.setFoveation(l),c=null,o=await s.requestReferenceSpace(a),ht.setContext(s),ht.start(),n.isPresenting=!0,n.dispatchEvent({type:"sessionstart"})}},this.getEnvironmentBlendMode=function(){if(s!==null)return s.environmentBlendMode},this.getDepthTexture=function(){return m.getDepthTexture()};function ct(tt){for(let _t=0;_t<tt.removed.length;_t++){let xt=tt.removed[_t],Lt=A.indexOf(xt);Lt>=0&&(A[Lt]=null,C[Lt].disconnect(xt))}for(let _t=0;_t<tt.added.length;_t++){let xt=tt.added[_t],Lt=A.indexOf(xt);if(Lt===-1){for(let Vt=0;Vt<C.length;Vt++)if(Vt>=A.length){A.push(xt),Lt=Vt;break}else if(A[Vt]===null){A[Vt]=xt,Lt=Vt;break}if(Lt===-1)break}let wt=C[Lt];wt&&wt.connect(xt)}}function K(tt,_t){_t===null?tt.matrixWorld.copy(tt.matrix):tt.matrixWorld.multiplyMatrices(_t.matrixWorld,tt.matrix),tt.matrixWorldInverse.copy(tt.matrixWorld).invert()}this.updateCamera=function(tt){if(s===null)return;let _t=tt.near,xt=tt.far;m.texture!==null&&(m.depthNear>0&&(_t=m.depthNear),m.depthFar>0&&(xt=m.depthFar)),W.near=I.near=L.near=_t,W.far=I.far=L.far=xt,(D!==W.near||G!==W.far)&&(s.updateRenderState({depthNear:W.near,depthFar:W.far}),D=W.near,G=W.far),W.layers.mask=tt.layers.mask|6,L.layers.mask=W.layers.mask&-5,I.layers.mask=W.layers.mask&-3;let Lt=tt.parent,wt=W.cameras;K(W,Lt);for(let Vt=0;Vt<wt.length;Vt++)K(wt[Vt],Lt);W.projectionMatrix.copy(L.projectionMatrix),W.projectionMatrixInverse.copy(L.projectionMatrixInverse),O===null&&tt.isPerspectiveCamera&&(O={camera:tt,fov:tt.fov,zoom:tt.zoom}),Q(tt,W,Lt)};function Q(tt,_t,xt){xt===null?tt.matrix.copy(_t.matrixWorld):(tt.matrix.copy(xt.matrixWorld),tt.matrix.invert(),tt.matrix.multiply(_t.matrixWorld)),tt.matrix.decompose(tt.position,tt.quaternion,tt.scale),tt.updateMatrixWorld(!0),tt.projectionMatrix.copy(_t.projectionMatrix),tt.projectionMatrixInverse.copy(_t.projectionMatrixInverse),tt.isPerspectiveCamera&&(tt.fov=No*2*Math.atan(1/tt.projectionMatrix.elements[5]),tt.zoom=1)}this.getCamera=function(){return W},this.getFoveation=function(){if(!(d===null&&f===null))return l},this.setFoveation=function(tt){l=tt,d!==null&&(d.fixedFoveation=tt),f!==null&&f.fixedFoveation!==void 0&&(f.fixedFoveation=tt)},this.hasDepthSensing=function(){return m.texture!==null},this.getDepthSensingMesh=function(){return m.getMesh(W)},this.getCameraTexture=function(tt){return g[tt]};let et=null;function ft(tt,_t){if(h=_t.getViewerPose(c||o),p=_t,h!==null){let xt=h.views;f!==null&&(t.setRenderTargetFramebuffer(b,f.framebuffer),t.setRenderTarget(b));let Lt=!1;xt.length!==W.cameras.length&&(W.cameras.length=0,Lt=!0);for(let Kt=0;Kt<xt.length;Kt++){let se=xt[Kt],ne=null;if(f!==null)ne=f.getViewport(se);else{let vt=u.getViewSubImage(d,se);ne=vt.viewport,Kt===0&&(t.setRenderTargetTextures(b,vt.colorTexture,vt.depthStencilTexture),t.setRenderTarget(b))}let ot=V[Kt];ot===void 0&&(ot=new qn,ot.layers.enable(Kt),ot.viewport=new nn,V[Kt]=ot),ot.matrix.fromArray(se.transform.matrix),ot.matrix.decompose(ot.position,ot.quaternion,ot.scale),ot.projectionMatrix.fromArray(se.projectionMatrix),ot.projectionMatrixInverse.copy(ot.projectionMatrix).invert(),ot.viewport.set(ne.x,ne.y,ne.width,ne.height),Kt===0&&(W.matrix.copy(ot.matrix),W.matrix.decompose(W.position,W.quaternion,W.scale)),Lt===!0&&W.cameras.push(ot)}let wt=s.enabledFeatures;if(wt&&wt.includes("depth-sensing")&&s.depthUsage=="gpu-optimized"&&y){u=n.getBinding();let Kt=u.getDepthInformation(xt[0]);Kt&&Kt.isValid&&Kt.texture&&m.init(Kt,s.renderState)}if(wt&&wt.includes("camera-access")&&y){t.state.unbindTexture(),u=n.getBinding();for(let Kt=0;Kt<xt.length;Kt++){let se=xt[Kt].camera;if(se){let ne=g[se];ne||(ne=new $a,g[se]=ne);let ot=u.getCameraImage(se);ne.sourceTexture=ot}}}}for(let xt=0;xt<C.length;xt++){let Lt=A[xt],wt=C[xt];Lt!==null&&wt!==void 0&&wt.update(Lt,_t,c||o)}et&&et(tt,_t),_t.detectedPlanes&&n.dispatchEvent({type:"planesdetected",data:_t}),p=null}let ht=new K_;ht.setAnimationLoop(ft),this.setAnimationLoop=function(tt){et=tt},this.dispose=function(){}}},mA=new We,oy=new de;oy.set(-1,0,0,0,1,0,0,0,1);function gA(i,t){function e(m,g){m.matrixAutoUpdate===!0&&m.updateMatrix(),g.value.copy(m.matrix)}function n(m,g){g.color.getRGB(m.fogColor.value,cp(i)),g.isFog?(m.fogNear.value=g.near,m.fogFar.value=g.far):g.isFogExp2&&(m.fogDensity.value=g.density)}function s(m,g,v,E,b){g.isNodeMaterial?g.uniformsNeedUpdate=!1:g.isMeshBasicMaterial?r(m,g):g.isMeshLambertMaterial?(r(m,g),g.envMap&&(m.envMapIntensity.value=g.envMapIntensity)):g.isMeshToonMaterial?(r(m,g),u(m,g)):g.isMeshPhongMaterial?(r(m,g),h(m,g),g.envMap&&(m.envMapIntensity.value=g.envMapIntensity)):g.isMeshStandardMaterial?(r(m,g),d(m,g),g.isMeshPhysicalMaterial&&f(m,g,b)):g.isMeshMatcapMaterial?(r(m,g),p(m,g)):g.isMeshDepthMaterial?r(m,g):g.isMeshDistanceMaterial?(r(m,g),y(m,g)):g.isMeshNormalMaterial?r(m,g):g.isLineBasicMaterial?(o(m,g),g.isLineDashedMaterial&&a(m,g)):g.isPointsMaterial?l(m,g,v,E):g.isSpriteMaterial?c(m,g):g.isShadowMaterial?(m.color.value.copy(g.color),m.opacity.value=g.opacity):g.isShaderMaterial&&(g.uniformsNeedUpdate=!1)}function r(m,g){m.opacity.value=g.opacity,g.color&&m.diffuse.value.copy(g.color),g.emissive&&m.emissive.value.copy(g.emissive).multiplyScalar(g.emissiveIntensity),g.map&&(m.map.value=g.map,e(g.map,m.mapTransform)),g.alphaMap&&(m.alphaMap.value=g.alphaMap,e(g.alphaMap,m.alphaMapTransform)),g.bumpMap&&(m.bumpMap.value=g.bumpMap,e(g.bumpMap,m.bumpMapTransform),m.bumpScale.value=g.bumpScale,g.side===Kn&&(m.bumpScale.value*=-1)),g.normalMap&&(m.normalMap.value=g.normalMap,e(g.normalMap,m.normalMapTransform),m.normalScale.value.copy(g.normalScale),g.side===Kn&&m.normalScale.value.negate()),g.displacementMap&&(m.displacementMap.value=g.displacementMap,e(g.displacementMap,m.displacementMapTransform),m.displacementScale.value=g.displacementScale,m.displacementBias.value=g.displacementBias),g.emissiveMap&&(m.emissiveMap.value=g.emissiveMap,e(g.emissiveMap,m.emissiveMapTransform)),g.specularMap&&(m.specularMap.value=g.specularMap,e(g.specularMap,m.specularMapTransform)),g.alphaTest>0&&(m.alphaTest.value=g.alphaTest);let v=t.get(g),E=v.envMap,b=v.envMapRotation;E&&(m.envMap.value=E,m.envMapRotation.value.setFromMatrix4(mA.makeRotationFromEuler(b)).transpose(),E.isCubeTexture&&E.isRenderTargetTexture===!1&&m.envMapRotation.value.premultiply(oy),m.reflectivity.value=g.reflectivity,m.ior.value=g.ior,m.refractionRatio.value=g.refractionRatio),g.lightMap&&(m.lightMap.value=g.lightMap,m.lightMapIntensity.value=g.lightMapIntensity,e(g.lightMap,m.lightMapTransform)),g.aoMap&&(m.aoMap.value=g.aoMap,m.aoMapIntensity.value=g.aoMapIntensity,e(g.aoMap,m.aoMapTransform))}function o(m,g){m.diffuse.value.copy(g.color),m.opacity.value=g.opacity,g.map&&(m.map.value=g.map,e(g.map,m.mapTransform))}function a(m,g){m.dashSize.value=g.dashSize,m.totalSize.value=g.dashSize+g.gapSize,m.scale.value=g.scale}function l(m,g,v,E){m.diffuse.value.copy(g.color),m.opacity.value=g.opacity,m.size.value=g.size*v,m.scale.value=E*.5,g.map&&(m.map.value=g.map,e(g.map,m.uvTransform)),g.alphaMap&&(m.alphaMap.value=g.alphaMap,e(g.alphaMap,m.alphaMapTransform)),g.alphaTest>0&&(m.alphaTest.value=g.alphaTest)}function c(m,g){m.diffuse.value.copy(g.color),m.opacity.value=g.opacity,m.rotation.value=g.rotation,g.map&&(m.map.value=g.map,e(g.map,m.mapTransform)),g.alphaMap&&(m.alphaMap.value=g.alphaMap,e(g.alphaMap,m.alphaMapTransform)),g.alphaTest>0&&(m.alphaTest.value=g.alphaTest)}function h(m,g){m.specular.value.copy(g.specular),m.shininess.value=Math.max(g.shininess,1e-4)}function u(m,g){g.gradientMap&&(m.gradientMap.value=g.gradientMap)}function d(m,g){m.metalness.value=g.metalness,g.metalnessMap&&(m.metalnessMap.value=g.metalnessMap,e(g.metalnessMap,m.metalnessMapTransform)),m.roughness.value=g.roughness,g.roughnessMap&&(m.roughnessMap.value=g.roughnessMap,e(g.roughnessMap,m.roughnessMapTransform)),g.envMap&&(m.envMapIntensity.value=g.envMapIntensity)}function f(m,g,v){m.ior.value=g.ior,g.diffuseRoughness>0&&(m.diffuseRoughness.value=g.diffuseRoughness,g.diffuseRoughnessMap&&(m.diffuseRoughnessMap.value=g.diffuseRoughnessMap,e(g.diffuseRoughnessMap,m.diffuseRoughnessMapTransform))),g.sheen>0&&(m.sheenColor.value.copy(g.sheenColor).multiplyScalar(g.sheen),m.sheenRoughness.value=g.sheenRoughness,g.sheenColorMap&&(m.sheenColorMap.value=g.sheenColorMap,e(g.sheenColorMap,m.sheenColorMapTransform)),g.sheenRoughnessMap&&(m.sheenRoughnessMap.value=g.sheenRoughnessMap,e(g.sheenRoughnessMap,m.sheenRoughnessMapTransform))),g.clearcoat>0&&(m.clearcoat.value=g.clearcoat,m.clearcoatRoughness.value=g.clearcoatRoughness,g.clearcoatMap&&(m.clearcoatMap.value=g.clearcoatMap,e(g.clearcoatMap,m.clearcoatMapTransform)),g.clearcoatRoughnessMap&&(m.clearcoatRoughnessMap.value=g.clearcoatRoughnessMap,e(g.clearcoatRoughnessMap,m.clearcoatRoughnessMapTransform)),g.clearcoatNormalMap&&(m.clearcoatNormalMap.value=g.clearcoatNormalMap,e(g.clearcoatNormalMap,m.clearcoatNormalMapTransform),m.clearcoatNormalScale.value.copy(g.clearcoatNormalScale),g.side===Kn&&m.clearcoatNormalScale.value.negate())),g.dispersion>0&&(m.dispersion.value=g.dispersion),g.retroreflectivity>0&&(m.retroreflectivity.value=g.retroreflectivity),g.iridescence>0&&(m.iridescence.value=g.iridescence,m.iridescenceIOR.value=g.iridescenceIOR,m.iridescenceThicknessMinimum.value=g.iridescenceThicknessMinimum,m.iridescenceThicknessMaximum.value=g.iridescenceThicknessMaximum,g.iridescenceMap&&(m.iridescenceMap.value=g.iridescenceMap,e(g.iridescenceMap,m.iridescenceMapTransform)),g.iridescenceThicknessMap&&(m.iridescenceThicknessMap.value=g.iridescenceThicknessMap,e(g.iridescenceThicknessMap,m.iridescenceThicknessMapTransform))),g.transmission>0&&(m.transmission.value=g.transmission,m.transmissionSamplerMap.value=v.texture,m.transmissionSamplerSize.value.set(v.width,v.height),g.transmissionMap&&(m.transmissionMap.value=g.transmissionMap,e(g.transmissionMap,m.transmissionMapTransform)),m.thickness.value=g.thickness,g.thicknessMap&&(m.thicknessMap.value=g.thicknessMap,e(g.thicknessMap,m.thicknessMapTransform)),m.attenuationDistance.value=g.attenuationDistance,m.attenuationColor.value.copy(g.attenuationColor)),g.anisotropy>0&&(m.anisotropyVector.value.set(g.anisotropy*Math.cos(g.anisotropyRotation),g.anisotropy*Math.sin(g.anisotropyRotation)),g.anisotropyMap&&(m.anisotropyMap.value=g.anisotropyMap,e(g.anisotropyMap,m.anisotropyMapTransform))),m.specularIntensity.value=g.specularIntensity,m.specularColor.value.copy(g.specularColor),g.specularColorMap&&(m.specularColorMap.value=g.specularColorMap,e(g.specularColorMap,m.specularColorMapTransform)),g.specularIntensityMap&&(m.specularIntensityMap.value=g.specularIntensityMap,e(g.specularIntensityMap,m.specularIntensityMapTransform))}function p(m,g){g.matcap&&(m.matcap.value=g.matcap)}function y(m,g){let v=t.get(g).light;m.referencePosition.value.setFromMatrixPosition(v.matrixWorld),m.nearDistance.value=v.shadow.camera.near,m.farDistance.value=v.shadow.camera.far}return{refreshFogUniforms:n,refreshMaterialUniforms:s}}function _A(i,t,e,n){let s={},r={};function o(v,E){let b=E.program;n.uniformBlockBinding(v,b,s[v.id])}function a(v,E){let b=s[v.id];b===void 0&&(p(v),b=l(v),s[v.id]=b,v.addEventListener("dispose",m));let C=E.program;n.updateUBOMapping(v,C);let A=t.render.frame;r[v.id]!==A&&(c(v),r[v.id]=A)}function l(v){let E=i.createBuffer(),b=v.__size,C=v.usage;return i.bindBuffer(i.UNIFORM_BUFFER,E),i.bufferData(i.UNIFORM_BUFFER,b,C),i.bindBuffer(i.UNIFORM_BUFFER,null),E}function c(v){let E=s[v.id],b=v.uniforms,C=v.__cache;i.bindBuffer(i.UNIFORM_BUFFER,E);for(let A=0,_=b.length;A<_;A++){let T=b[A];if(Array.isArray(T))for(let O=0,L=T.length;O<L;O++)h(T[O],A,O,C);else h(T,A,0,C)}i.bindBuffer(i.UNIFORM_BUFFER,null)}function h(v,E,b,C){if(d(v,E,b,C)===!0){let A=v.__offset,_=v.value;if(Array.isArray(_)){let T=0;for(let O=0;O<_.length;O++){let L=_[O],I=y(L,!0);u(L,v.__data,T),T+=I.storage/Float32Array.BYTES_PER_ELEMENT}}else u(_,v.__data,0);i.bufferSubData(i.UNIFORM_BUFFER,A,v.__data)}}function u(v,E,b){typeof v=="number"||typeof v=="boolean"?E[b]=v:v.isMatrix3?(E[b]=v.elements[0],E[b+1]=v.elements[1],E[b+2]=v.elements[2],E[b+3]=0,E[b+4]=v.elements[3],E[b+5]=v.elements[4],E[b+6]=v.elements[5],E[b+7]=0,E[b+8]=v.elements[6],E[b+9]=v.elements[7],E[b+10]=v.elements[8],E[b+11]=0):ArrayBuffer.isView(v)?E.set(v.subarray(0,E.length-b),b):v.toArray(E,b)}function d(v,E,b,C){let A=v.value,_=E+"_"+b;if(Array.isArray(A)){C[_]===void 0&&(C[_]=[]);let T=C[_],O=!1;for(let L=0;L<A.length;L++)f(A[L],T,L)===!0&&(O=!0);return O}return f(A,C,_)}function f(v,E,b){if(E[b]===void 0)return typeof v=="number"||typeof v=="boolean"?E[b]=v:ArrayBuffer.isView(v)?E[b]=v.slice():E[b]=v.clone(),!0;{let C=E[b];if(typeof v=="number"||typeof v=="boolean"){if(C!==v)return E[b]=v,!0}else{if(ArrayBuffer.isView(v))return!0;if(C.equals(v)===!1)return C.copy(v),!0}}return!1}function p(v){let E=v.uniforms,b=0,C=16;for(let _=0,T=E.length;_<T;_++){let O=Array.isArray(E[_])?E[_]:[E[_]];for(let L=0,I=O.length;L<I;L++){let V=O[L],W=Array.isArray(V.value)?V.value:[V.value],D=Array.isArray(E[_])||Array.isArray(V.value),G=b;for(let z=0,ct=W.length;z<ct;z++){let K=W[z],Q=y(K,D),et=b%C,ft=et%Q.boundary,ht=et+ft;b+=ft,ht!==0&&C-ht<Q.storage&&(b+=C-ht),z===0&&(G=b),b+=Q.storage}let q=V.type==="int"?Int32Array:V.type==="uint"?Uint32Array:Float32Array;V.__data=new q((b-G)/Float32Array.BYTES_PER_ELEMENT),V.__offset=G}}let A=b%C;return A>0&&(b+=C-A),v.__size=b,v.__cache={},this}function y(v,E){let b={boundary:0,storage:0};return typeof v=="number"||typeof v=="boolean"?(b.boundary=4,b.storage=4):v.isVector2?(b.boundary=8,b.storage=8):v.isVector3||v.isColor?(b.boundary=16,b.storage=12):v.isVector4?(b.boundary=16,b.storage=16):v.isMatrix3?(b.boundary=16,b.storage=48):v.isMatrix4?(b.boundary=16,b.storage=64):v.isTexture?ee("WebGLRenderer: Texture samplers can not be part of an uniforms group."):ArrayBuffer.isView(v)?(b.boundary=16,b.storage=v.byteLength):ee("WebGLRenderer: Unsupported uniform value type.",v),E===!0&&(b.boundary=16,b.storage=Math.ceil(b.storage/16)*16),b}function m(v){let E=v.target;E.removeEventListener("dispose",m),i.deleteBuffer(s[E.id]),delete s[E.id],delete r[E.id]}function g(){for(let v in s)i.deleteBuffer(s[v]);s={},r={}}return{bind:o,update:a,dispose:g}}var yA=new Uint16Array([12469,15057,12620,14925,13266,14620,13807,14376,14323,13990,14545,13625,14713,13328,14840,12882,14931,12528,14996,12233,15039,11829,15066,11525,15080,11295,15085,10976,15082,10705,15073,10495,13880,14564,13898,14542,13977,14430,14158,14124,14393,13732,14556,13410,14702,12996,14814,12596,14891,12291,14937,11834,14957,11489,14958,11194,14943,10803,14921,10506,14893,10278,14858,9960,14484,14039,14487,14025,14499,13941,14524,13740,14574,13468,14654,13106,14743,12678,14818,12344,14867,11893,14889,11509,14893,11180,14881,10751,14852,10428,14812,10128,14765,9754,14712,9466,14764,13480,14764,13475,14766,13440,14766,13347,14769,13070,14786,12713,14816,12387,14844,11957,14860,11549,14868,11215,14855,10751,14825,10403,14782,10044,14729,9651,14666,9352,14599,9029,14967,12835,14966,12831,14963,12804,14954,12723,14936,12564,14917,12347,14900,11958,14886,11569,14878,11247,14859,10765,14828,10401,14784,10011,14727,9600,14660,9289,14586,8893,14508,8533,15111,12234,15110,12234,15104,12216,15092,12156,15067,12010,15028,11776,14981,11500,14942,11205,14902,10752,14861,10393,14812,9991,14752,9570,14682,9252,14603,8808,14519,8445,14431,8145,15209,11449,15208,11451,15202,11451,15190,11438,15163,11384,15117,11274,15055,10979,14994,10648,14932,10343,14871,9936,14803,9532,14729,9218,14645,8742,14556,8381,14461,8020,14365,7603,15273,10603,15272,10607,15267,10619,15256,10631,15231,10614,15182,10535,15118,10389,15042,10167,14963,9787,14883,9447,14800,9115,14710,8665,14615,8318,14514,7911,14411,7507,14279,7198,15314,9675,15313,9683,15309,9712,15298,9759,15277,9797,15229,9773,15166,9668,15084,9487,14995,9274,14898,8910,14800,8539,14697,8234,14590,7790,14479,7409,14367,7067,14178,6621,15337,8619,15337,8631,15333,8677,15325,8769,15305,8871,15264,8940,15202,8909,15119,8775,15022,8565,14916,8328,14804,8009,14688,7614,14569,7287,14448,6888,14321,6483,14088,6171,15350,7402,15350,7419,15347,7480,15340,7613,15322,7804,15287,7973,15229,8057,15148,8012,15046,7846,14933,7611,14810,7357,14682,7069,14552,6656,14421,6316,14251,5948,14007,5528,15356,5942,15356,5977,15353,6119,15348,6294,15332,6551,15302,6824,15249,7044,15171,7122,15070,7050,14949,6861,14818,6611,14679,6349,14538,6067,14398,5651,14189,5311,13935,4958,15359,4123,15359,4153,15356,4296,15353,4646,15338,5160,15311,5508,15263,5829,15188,6042,15088,6094,14966,6001,14826,5796,14678,5543,14527,5287,14377,4985,14133,4586,13869,4257,15360,1563,15360,1642,15358,2076,15354,2636,15341,3350,15317,4019,15273,4429,15203,4732,15105,4911,14981,4932,14836,4818,14679,4621,14517,4386,14359,4156,14083,3795,13808,3437,15360,122,15360,137,15358,285,15355,636,15344,1274,15322,2177,15281,2765,15215,3223,15120,3451,14995,3569,14846,3567,14681,3466,14511,3305,14344,3121,14037,2800,13753,2467,15360,0,15360,1,15359,21,15355,89,15346,253,15325,479,15287,796,15225,1148,15133,1492,15008,1749,14856,1882,14685,1886,14506,1783,14324,1608,13996,1398,13702,1183]),ls=null;function xA(){return ls===null&&(ls=new Fo(yA,16,16,ar,Wi),ls.name="DFG_LUT",ls.minFilter=hn,ls.magFilter=hn,ls.wrapS=rs,ls.wrapT=rs,ls.generateMipmaps=!1,ls.needsUpdate=!0),ls}var Mu=class{constructor(t={}){let{canvas:e=m_(),context:n=null,depth:s=!0,stencil:r=!1,alpha:o=!1,antialias:a=!1,premultipliedAlpha:l=!0,preserveDrawingBuffer:c=!1,powerPreference:h="default",failIfMajorPerformanceCaveat:u=!1,reversedDepthBuffer:d=!1,outputBufferType:f=yi}=t;this.isWebGLRenderer=!0;let p;if(n!==null){if(typeof WebGLRenderingContext<"u"&&n instanceof WebGLRenderingContext)throw new Error("THREE.WebGLRenderer: WebGL 1 is not supported since r163.");p=n.getContextAttributes().alpha}else p=o;let y=f,m=new Set([Vh,Gh,zh]),g=new Set([yi,Vi,qo,Ir,Fh,Bh]),v=new Uint32Array(4),E=new Int32Array(4),b={textures:[],min:[],max:[],resolution:[]},C=null,A=null,_=[],T=[],O=null;this.domElement=e,this.debug={checkShaderErrors:!0,diagnostics:{keywords:!1},onShaderError:null},this.autoClear=!0,this.autoClearColor=!0,this.autoClearDepth=!0,this.autoClearStencil=!0,this.sortObjects=!0,this.clippingPlanes=[],this.localClippingEnabled=!1,this.toneMapping=as,this.toneMappingExposure=1,this.transmissionResolutionScale=1;let L=this,I=!1,V=null,W=null,D=null,G=null;this._outputColorSpace=hi;let q=0,z=0,ct=null,K=-1,Q=null,et=new nn,ft=new nn,ht=null,tt=new Ae(0),_t=0,xt=e.width,Lt=e.height,wt=1,Vt=null,ie=null,Kt=new nn(0,0,xt,Lt),se=new nn(0,0,xt,Lt),ne=!1,ot=new wr,vt=new uh,yt=!1,Ft=!1,Dt=new We,te=new B,Bt=new nn,pe={background:null,fog:null,environment:null,overrideMaterial:null,isScene:!0},ue=!1;function _e(){return ct===null?wt:1}let U=n;function St(w,F){return e.getContext(w,F)}let Xt,ce,Tt,Ne,Yt,Qt,R,S,$,dt,at,Mt,Et,nt,st,mt,k,rt,it,Rt,bt,Ct,Jt;try{let w={alpha:!0,depth:s,stencil:r,antialias:a,premultipliedAlpha:l,preserveDrawingBuffer:c,powerPreference:h,failIfMajorPerformanceCaveat:u};if("setAttribute"in e&&e.setAttribute("data-engine",`three.js r${"187"}`),e.addEventListener("webglcontextlost",$t,!1),e.addEventListener("webglcontextrestored",ae,!1),e.addEventListener("webglcontextcreationerror",Nt,!1),U===null){let F="webgl2";if(U=St(F,w),U===null)throw St(F)?new Error("THREE.WebGLRenderer: Error creating WebGL context with your selected attributes."):new Error("THREE.WebGLRenderer: Error creating WebGL context.")}oe()}catch(w){throw e.removeEventListener("webglcontextlost",$t,!1),e.removeEventListener("webglcontextrestored",ae,!1),e.removeEventListener("webglcontextcreationerror",Nt,!1),le("WebGLRenderer: "+w.message),w}function oe(){Xt=new P1(U),Xt.init(),bt=new dA(U,Xt),ce=new x1(U,Xt,t,bt),Tt=new hA(U,Xt),ce.reversedDepthBuffer&&d&&Tt.buffers.depth.setReversed(!0),W=U.createFramebuffer(),D=U.createFramebuffer(),G=U.createFramebuffer(),Ne=new D1(U),Yt=new KE,Qt=new uA(U,Xt,Tt,Yt,ce,bt,Ne),R=new R1(L),S=new UM(U),Ct=new _1(U,S),$=new I1(U,S,Ne,Ct),dt=new U1(U,$,S,Ct,Ne),rt=new N1(U,ce,Qt),st=new v1(Yt),at=new ZE(L,R,Xt,ce,Ct,st),Mt=new gA(L,Yt),Et=new jE,nt=new sA(Xt),k=new g1(L,R,Tt,dt,p,l),mt=new cA(L,dt,ce),Jt=new _A(U,Ne,ce,Tt),it=new y1(U,Xt,Ne),Rt=new L1(U,Xt,Ne),Ne.programs=at.programs,L.capabilities=ce,L.extensions=Xt,L.properties=Yt,L.renderLists=Et,L.shadowMap=mt,L.state=Tt,L.info=Ne}y!==yi&&(O=new O1(y,e.width,e.height,a,s,r));let ut=new Sp(L,U);this.xr=ut,this.getContext=function(){return U},this.getContextAttributes=function(){return U.getContextAttributes()},this.forceContextLoss=function(){let w=Xt.get("WEBGL_lose_context");w&&w.loseContext()},this.forceContextRestore=function(){let w=Xt.get("WEBGL_lose_context");w&&w.restoreContext()},this.getPixelRatio=function(){return wt},this.setPixelRatio=function(w){w!==void 0&&(wt=w,this.setSize(xt,Lt,!1))},this.getSize=function(w){return w.set(xt,Lt)},this.setSize=function(w,F,j=!0){if(ut.isPresenting){ee("WebGLRenderer: Can't change size while VR device is presenting.");return}xt=w,Lt=F,e.width=Math.floor(w*wt),e.height=Math.floor(F*wt),j===!0&&(e.style.width=w+"px",e.style.height=F+"px"),O!==null&&O.setSize(e.width,e.height),this.setViewport(0,0,w,F)},this.getDrawingBufferSize=function(w){return w.set(xt*wt,Lt*wt).floor()},this.setDrawingBufferSize=function(w,F,j){xt=w,Lt=F,wt=j,e.width=Math.floor(w*j),e.height=Math.floor(F*j),this.setViewport(0,0,w,F)},this.setEffects=function(w){if(y===yi){le("WebGLRenderer: setEffects() requires outputBufferType set to HalfFloatType or FloatType.");return}if(w){for(let F=0;F<w.length;F++)if(w[F].isOutputPass===!0){ee("WebGLRenderer: OutputPass is not needed in setEffects(). Tone mapping and color space conversion are applied automatically.");break}}O.setEffects(w||[])},this.getCurrentViewport=function(w){return w.copy(et)},this.getViewport=function(w){return w.copy(Kt)},this.setViewport=function(w,F,j,Y){w.isVector4?Kt.set(w.x,w.y,w.z,w.w):Kt.set(w,F,j,Y),Tt.viewport(et.copy(Kt).multiplyScalar(_e()).round())},this.getScissor=function(w){return w.copy(se)},this.setScissor=function(w,F,j,Y){w.isVector4?se.set(w.x,w.y,w.z,w.w):se.set(w,F,j,Y),Tt.scissor(ft.copy(se).multiplyScalar(_e()).round())},this.getScissorTest=function(){return ne},this.setScissorTest=function(w){Tt.setScissorTest(ne=w)},this.setOpaqueSort=function(w){Vt=w},this.setTransparentSort=function(w){ie=w},this.getClearColor=function(w){return w.copy(k.getClearColor())},this.setClearColor=function(){k.setClearColor(...arguments)},this.getClearAlpha=function(){return k.getClearAlpha()},this.setClearAlpha=function(){k.setClearAlpha(...arguments)},this.clear=function(w=!0,F=!0,j=!0){let Y=0;if(w){let Z=!1;if(ct!==null){let Pt=ct.texture.format;Z=m.has(Pt)}if(Z){let Pt=ct.texture.type,Ut=g.has(Pt),It=k.getClearColor(),kt=k.getClearAlpha(),Zt=It.r,he=It.g,be=It.b;Ut?(v[0]=Zt,v[1]=he,v[2]=be,v[3]=kt,U.clearBufferuiv(U.COLOR,0,v)):(E[0]=Zt,E[1]=he,E[2]=be,E[3]=kt,U.clearBufferiv(U.COLOR,0,E))}else Y|=U.COLOR_BUFFER_BIT}F&&(Y|=U.DEPTH_BUFFER_BIT,this.state.buffers.depth.setMask(!0)),j&&(Y|=U.STENCIL_BUFFER_BIT,this.state.buffers.stencil.setMask(4294967295)),Y!==0&&U.clear(Y)},this.clearColor=function(){this.clear(!0,!1,!1)},this.clearDepth=function(){this.clear(!1,!0,!1)},this.clearStencil=function(){this.clear(!1,!1,!0)},this.setNodesHandler=function(w){w.setRenderer(this),V=w},this.dispose=function(){e.removeEventListener("webglcontextlost",$t,!1),e.removeEventListener("webglcontextrestored",ae,!1),e.removeEventListener("webglcontextcreationerror",Nt,!1),k.dispose(),Et.dispose(),nt.dispose(),Qt.dispose(),Yt.dispose(),R.dispose(),dt.dispose(),$.dispose(),Ct.dispose(),Jt.dispose(),at.dispose(),ut.dispose(),ut.removeEventListener("sessionstart",Nl),ut.removeEventListener("sessionend",$i),ds.stop()};function $t(w){w.preventDefault(),sp("WebGLRenderer: Context Lost."),I=!0}function ae(){sp("WebGLRenderer: Context Restored."),I=!1;let w=Ne.autoReset,F=mt.enabled,j=mt.autoUpdate,Y=mt.needsUpdate,Z=mt.type;oe(),Ne.autoReset=w,mt.enabled=F,mt.autoUpdate=j,mt.needsUpdate=Y,mt.type=Z}function Nt(w){le("WebGLRenderer: A WebGL context could not be created. Reason: ",w.statusMessage)}function me(w){let F=w.target;F.removeEventListener("dispose",me),Xe(F)}function Xe(w){Gn(w),Yt.remove(w)}function Gn(w){let F=Yt.get(w).programs;F!==void 0&&(F.forEach(function(j){at.releaseProgram(j)}),w.isShaderMaterial&&at.releaseShaderCache(w))}this.renderBufferDirect=function(w,F,j,Y,Z,Pt){F===null&&(F=pe);let Ut=Z.isMesh&&Z.matrixWorld.determinantAffine()<0,It=ia(w,F,j,Y,Z);Tt.setMaterial(Y,Ut);let kt=j.index,Zt=1;if(Y.wireframe===!0){if(kt=$.getWireframeAttribute(j),kt===void 0)return;Zt=2}let he=j.drawRange,be=j.attributes.position,qt=he.start*Zt,Se=(he.start+he.count)*Zt;Pt!==null&&(qt=Math.max(qt,Pt.start*Zt),Se=Math.min(Se,(Pt.start+Pt.count)*Zt)),kt!==null?(qt=Math.max(qt,0),Se=Math.min(Se,kt.count)):be!=null&&(qt=Math.max(qt,0),Se=Math.min(Se,be.count));let tn=Se-qt;if(tn<0||tn===1/0)return;Ct.setup(Z,Y,It,j,kt);let Oe,Fe=it;if(kt!==null&&(Oe=S.get(kt),Fe=Rt,Fe.setIndex(Oe)),Z.isMesh)Y.wireframe===!0?(Tt.setLineWidth(Y.wireframeLinewidth*_e()),Fe.setMode(U.LINES)):Fe.setMode(U.TRIANGLES);else if(Z.isLine){let xn=Y.linewidth;xn===void 0&&(xn=1),Tt.setLineWidth(xn*_e()),Z.isLineSegments?Fe.setMode(U.LINES):Z.isLineLoop?Fe.setMode(U.LINE_LOOP):Fe.setMode(U.LINE_STRIP)}else Z.isPoints?Fe.setMode(U.POINTS):Z.isSprite&&Fe.setMode(U.TRIANGLES);if(Z.isBatchedMesh)if(Xt.get("WEBGL_multi_draw"))Fe.renderMultiDraw(Z._multiDrawStarts,Z._multiDrawCounts,Z._multiDrawCount);else{let xn=Z._multiDrawStarts,Ht=Z._multiDrawCounts,un=Z._multiDrawCount,Te=kt?S.get(kt).bytesPerElement:1,ps=Yt.get(Y).currentProgram.getUniforms();for(let dn=0;dn<un;dn++)ps.setValue(U,"_gl_DrawID",dn),Fe.render(xn[dn]/Te,Ht[dn])}else if(Z.isInstancedMesh)Fe.renderInstances(qt,tn,Z.count);else if(j.isInstancedBufferGeometry){let xn=j._maxInstanceCount!==void 0?j._maxInstanceCount:1/0,Ht=Math.min(j.instanceCount,xn);Fe.renderInstances(qt,tn,Ht)}else Fe.render(qt,tn)};function ta(w,F,j,Y){V!==null&&w.isNodeMaterial&&V.setObject(Y,w),yt===!0&&st.setState(w,j,!1),w.transparent===!0&&w.side===jn&&w.forceSinglePass===!1?(w.side=Kn,w.needsUpdate=!0,qi(w,F,Y),w.side=or,w.needsUpdate=!0,qi(w,F,Y),w.side=jn):qi(w,F,Y)}this.compile=function(w,F,j=null){j===null&&(j=w),V!==null&&V.renderStart(w,F,j),A=nt.get(j),A.init(F),T.push(A),j.traverseVisible(function(Z){Z.isLight&&Z.layers.test(F.layers)&&(A.pushLight(Z),Z.castShadow&&A.pushShadow(Z))}),w!==j&&w.traverseVisible(function(Z){Z.isLight&&Z.layers.test(F.layers)&&(A.pushLight(Z),Z.castShadow&&A.pushShadow(Z))}),A.setupLights(),V!==null&&V.updateLights(A.state.lightsArray),Ft=this.localClippingEnabled,yt=st.init(this.clippingPlanes,Ft),yt===!0&&st.setGlobalState(this.clippingPlanes,F),V!==null&&mt.render(A.state.shadowsArray,j,F);let Y=new Set;return w.traverse(function(Z){if(!(Z.isMesh||Z.isPoints||Z.isLine||Z.isSprite))return;let Pt=Z.material;if(Pt)if(Array.isArray(Pt))for(let Ut=0;Ut<Pt.length;Ut++){let It=Pt[Ut];ta(It,j,F,Z),Y.add(It)}else ta(Pt,j,F,Z),Y.add(Pt)}),A=T.pop(),V!==null&&V.renderEnd(),Y},this.compileAsync=function(w,F,j=null){let Y=this.compile(w,F,j);return new Promise(Z=>{function Pt(){if(Y.forEach(function(Ut){let kt=Yt.get(Ut).currentProgram;(kt===void 0||kt.isReady())&&Y.delete(Ut)}),Y.size===0){Z(w);return}setTimeout(Pt,10)}Xt.get("KHR_parallel_shader_compile")!==null?Pt():setTimeout(Pt,10)})};let Br=null;function Xu(w){Br&&Br(w)}function Nl(){ds.stop()}function $i(){ds.start()}let ds=new K_;ds.setAnimationLoop(Xu),typeof self<"u"&&ds.setContext(self),this.setAnimationLoop=function(w){Br=w,ut.setAnimationLoop(w),w===null?ds.stop():ds.start()},ut.addEventListener("sessionstart",Nl),ut.addEventListener("sessionend",$i),this.render=function(w,F){if(F!==void 0&&F.isCamera!==!0){le("WebGLRenderer.render: camera is not an instance of THREE.Camera.");return}if(I===!0)return;V!==null&&V.renderStart(w,F);let j=ut.enabled===!0&&ut.isPresenting===!0,Y=O!==null&&(ct===null||j)&&O.begin(L,ct);if(w.matrixWorldAutoUpdate===!0&&w.updateMatrixWorld(),F.parent===null&&F.matrixWorldAutoUpdate===!0&&F.updateMatrixWorld(),ut.enabled===!0&&ut.isPresenting===!0&&(O===null||O.isCompositing()===!1)&&(ut.cameraAutoUpdate===!0&&ut.updateCamera(F),F=ut.getCamera()),w.isScene===!0&&w.onBeforeRender(L,w,F,ct),A=nt.get(w,T.length),A.init(F),A.state.textureUnits=Qt.getTextureUnits(),T.push(A),Dt.multiplyMatrices(F.projectionMatrix,F.matrixWorldInverse),F.isArrayCamera?vt.setFromArrayCamera(F):ot.setFromProjectionMatrix(Dt,Ei,F.reversedDepth),Ft=this.localClippingEnabled,yt=st.init(this.clippingPlanes,Ft),C=Et.get(w,_.length),C.init(),_.push(C),this.info.render.frame++,ut.enabled===!0&&ut.isPresenting===!0){let Ut=L.xr.getDepthSensingMesh();Ut!==null&&fs(Ut,F,-1/0,L.sortObjects)}fs(w,F,0,L.sortObjects),C.finish(),V!==null&&V.updateLights(A.state.lightsArray),L.sortObjects===!0&&C.sort(Vt,ie),ue=ut.enabled===!1||ut.isPresenting===!1||ut.hasDepthSensing()===!1,ue&&k.addToRenderList(C,w),this.info.autoReset===!0&&this.info.reset(),yt===!0&&st.beginShadows();let Z=A.state.shadowsArray;if(mt.render(Z,w,F),yt===!0&&st.endShadows(),(Y&&O.hasRenderPass())===!1){let Ut=C.opaque,It=C.transmissive;if(A.setupLights(),F.isArrayCamera){let kt=F.cameras;if(It.length>0)for(let Zt=0,he=kt.length;Zt<he;Zt++){let be=kt[Zt];Ci(Ut,It,w,be)}ue&&k.render(w);for(let Zt=0,he=kt.length;Zt<he;Zt++){let be=kt[Zt];ea(C,w,be,be.viewport)}}else It.length>0&&Ci(Ut,It,w,F),ue&&k.render(w),ea(C,w,F)}ct!==null&&z===0&&(Qt.updateMultisampleRenderTarget(ct),Qt.updateRenderTargetMipmap(ct)),Y&&O.end(L),w.isScene===!0&&w.onAfterRender(L,w,F),Ct.resetDefaultState(),K=-1,Q=null,T.pop(),T.length>0?(A=T[T.length-1],Qt.setTextureUnits(A.state.textureUnits),yt===!0&&st.setGlobalState(L.clippingPlanes,A.state.camera)):A=null,_.pop(),_.length>0?C=_[_.length-1]:C=null,V!==null&&V.renderEnd()};function fs(w,F,j,Y){if(w.visible===!1)return;if(w.layers.test(F.layers)){if(w.isGroup)j=w.renderOrder;else if(w.isLOD)w.autoUpdate===!0&&w.update(F);else if(w.isLight)A.pushLight(w),w.castShadow&&A.pushShadow(w);else if(w.isSprite){let Ut=F.isArrayCamera?vt:ot;if(!w.frustumCulled||w.intersectsFrustum(Ut)){Y&&Bt.setFromMatrixPosition(w.matrixWorld).applyMatrix4(Dt);let It=dt.update(w),kt=w.material;kt.visible&&C.push(w,It,kt,j,Bt.z,null,F)}}else if(w.isMesh||w.isLine||w.isPoints){let Ut=F.isArrayCamera?vt:ot;if(!w.frustumCulled||w.intersectsFrustum(Ut)){let It=dt.update(w),kt=w.material;if(Y&&(w.boundingSphere!==void 0?(w.boundingSphere===null&&w.computeBoundingSphere(),Bt.copy(w.boundingSphere.center)):(It.boundingSphere===null&&It.computeBoundingSphere(),Bt.copy(It.boundingSphere.center)),Bt.applyMatrix4(w.matrixWorld).applyMatrix4(Dt)),Array.isArray(kt)){let Zt=It.groups;for(let he=0,be=Zt.length;he<be;he++){let qt=Zt[he],Se=kt[qt.materialIndex];Se&&Se.visible&&C.push(w,It,Se,j,Bt.z,qt,F)}}else kt.visible&&C.push(w,It,kt,j,Bt.z,null,F)}}}let Pt=w.children;for(let Ut=0,It=Pt.length;Ut<It;Ut++)fs(Pt[Ut],F,j,Y)}function ea(w,F,j,Y){let{opaque:Z,transmissive:Pt,transparent:Ut}=w;A.setupLightsView(j),yt===!0&&st.setGlobalState(L.clippingPlanes,j),Y&&Tt.viewport(et.copy(Y)),Z.length>0&&sn(Z,F,j),Pt.length>0&&sn(Pt,F,j),Ut.length>0&&sn(Ut,F,j),Tt.buffers.depth.setTest(!0),Tt.buffers.depth.setMask(!0),Tt.buffers.color.setMask(!0),Tt.setPolygonOffset(!1)}function Ci(w,F,j,Y){if((j.isScene===!0?j.overrideMaterial:null)!==null)return;if(A.state.transmissionRenderTarget[Y.id]===void 0){let qt=Xt.has("EXT_color_buffer_half_float")||Xt.has("EXT_color_buffer_float");A.state.transmissionRenderTarget[Y.id]=new fi(1,1,{generateMipmaps:!0,type:qt?Wi:yi,minFilter:Us,samples:Math.max(4,ce.samples),stencilBuffer:r,resolveDepthBuffer:!1,resolveStencilBuffer:!1,storeMultisampledDepthBuffer:!1,storeMultisampledStencilBuffer:!1,colorSpace:Me.workingColorSpace})}let Pt=A.state.transmissionRenderTarget[Y.id],Ut=Y.viewport||et;Pt.setSize(Ut.z*L.transmissionResolutionScale,Ut.w*L.transmissionResolutionScale);let It=L.getRenderTarget(),kt=L.getActiveCubeFace(),Zt=L.getActiveMipmapLevel();L.setRenderTarget(Pt),L.getClearColor(tt),_t=L.getClearAlpha(),_t<1&&L.setClearColor(16777215,.5),L.clear(),ue&&k.render(j);let he=L.toneMapping;L.toneMapping=as;let be=Y.viewport;if(Y.viewport!==void 0&&(Y.viewport=void 0),A.setupLightsView(Y),yt===!0&&st.setGlobalState(L.clippingPlanes,Y),sn(w,j,Y),Qt.updateMultisampleRenderTarget(Pt),Qt.updateRenderTargetMipmap(Pt),Xt.has("WEBGL_multisampled_render_to_texture")===!1){let qt=!1;for(let Se=0,tn=F.length;Se<tn;Se++){let Oe=F[Se],{object:Fe,geometry:xn,material:Ht,group:un}=Oe;if(Ht.side===jn&&Fe.layers.test(Y.layers)){let Te=Ht.side;Ht.side=Kn,Ht.needsUpdate=!0,ln(Fe,j,Y,xn,Ht,un),Ht.side=Te,Ht.needsUpdate=!0,qt=!0}}qt===!0&&(Qt.updateMultisampleRenderTarget(Pt),Qt.updateRenderTargetMipmap(Pt))}L.setRenderTarget(It,kt,Zt),L.setClearColor(tt,_t),be!==void 0&&(Y.viewport=be),L.toneMapping=he}function sn(w,F,j){let Y=F.isScene===!0?F.overrideMaterial:null;for(let Z=0,Pt=w.length;Z<Pt;Z++){let Ut=w[Z],{object:It,geometry:kt,group:Zt}=Ut,he=Ut.material;he.allowOverride===!0&&Y!==null&&(he=Y),It.layers.test(j.layers)&&ln(It,F,j,kt,he,Zt)}}function ln(w,F,j,Y,Z,Pt){V!==null&&Z.isNodeMaterial&&V.setObject(w,Z),w.onBeforeRender(L,F,j,Y,Z,Pt),w.modelViewMatrix.multiplyMatrices(j.matrixWorldInverse,w.matrixWorld),w.normalMatrix.getNormalMatrix(w.modelViewMatrix),Z.onBeforeRender(L,F,j,Y,w,Pt),Z.transparent===!0&&Z.side===jn&&Z.forceSinglePass===!1?(Z.side=Kn,Z.needsUpdate=!0,L.renderBufferDirect(j,F,Y,Z,w,Pt),Z.side=or,Z.needsUpdate=!0,L.renderBufferDirect(j,F,Y,Z,w,Pt),Z.side=jn):L.renderBufferDirect(j,F,Y,Z,w,Pt),w.onAfterRender(L,F,j,Y,Z,Pt)}function cn(w){let F=0;for(let j of w)j.texture!==null&&F++;return F}function qi(w,F,j){F.isScene!==!0&&(F=pe);let Y=Yt.get(w),Z=A.state.lights,Pt=A.state.shadowsArray,Ut=Z.state.version,It=at.getParameters(w,Z.state,Pt,F,j,A.state.lightProbeGridArray),kt=at.getProgramCacheKey(It),Zt=Y.programs;Y.environment=w.isMeshStandardMaterial||w.isMeshLambertMaterial||w.isMeshPhongMaterial?F.environment:null,Y.fog=F.fog;let he=w.isMeshStandardMaterial||w.isMeshLambertMaterial&&!w.envMap||w.isMeshPhongMaterial&&!w.envMap;Y.envMap=R.get(w.envMap||Y.environment,he),Y.envMapRotation=Y.environment!==null&&w.envMap===null?F.environmentRotation:w.envMapRotation,Zt===void 0&&(w.addEventListener("dispose",me),Zt=new Map,Y.programs=Zt,Y.programVariants=new Map);let be=Zt.get(kt);if(be!==void 0){if(Y.currentProgram===be&&Y.lightsStateVersion===Ut)return na(w,It),be}else It.uniforms=at.getUniforms(w),V!==null&&w.isNodeMaterial&&V.build(w,j,It),w.onBeforeCompile(It,L),be=at.acquireProgram(It,kt),Zt.set(kt,be),Y.uniforms=It.uniforms;let qt=Y.uniforms;return(!w.isShaderMaterial&&!w.isRawShaderMaterial||w.clipping===!0)&&(qt.clippingPlanes=st.uniform),na(w,It),Y.needsLights=Fs(w),Y.lightsStateVersion=Ut,Y.needsLights&&(qt.ambientLightColor.value=Z.state.ambient,qt.lightProbe.value=Z.state.probe,qt.sunLights.value=Z.state.sun,qt.sunLightShadows.value=Z.state.sunShadow,qt.directionalLights.value=Z.state.directional,qt.directionalLightShadows.value=Z.state.directionalShadow,qt.spotLights.value=Z.state.spot,qt.spotLightShadows.value=Z.state.spotShadow,qt.rectAreaLights.value=Z.state.rectArea,qt.ltc_1.value=Z.state.rectAreaLTC1,qt.ltc_2.value=Z.state.rectAreaLTC2,qt.pointLights.value=Z.state.point,qt.pointLightShadows.value=Z.state.pointShadow,qt.hemisphereLights.value=Z.state.hemi,qt.sunShadowMatrix.value=Z.state.sunShadowMatrix,qt.sunShadowCascade.value=Z.state.sunShadowCascade,qt.directionalShadowMatrix.value=Z.state.directionalShadowMatrix,qt.spotLightMatrix.value=Z.state.spotLightMatrix,qt.spotLightMap.value=Z.state.spotLightMap,qt.pointShadowMatrix.value=Z.state.pointShadowMatrix),Y.numLightProbeGrids=cn(A.state.lightProbeGridArray),Y.currentProgram=be,Y.uniformsList=null,be}function ti(w,F,j,Y,Z){let Pt=Yt.get(w),Ut=Pt.currentProgram.id+","+Y+","+Z,It=Pt.programVariants.get(Ut);return It===void 0?(It=qi(w,F,j),Pt.programVariants.set(Ut,It)):(Pt.currentProgram=It,Pt.uniformsList=null,Pt.outputColorSpace=Y,Pt.toneMapping=Z),It}function Os(w){if(w.uniformsList===null){let F=w.currentProgram.getUniforms();w.uniformsList=Yo.seqWithValue(F.seq,w.uniforms)}return w.uniformsList}function na(w,F){let j=Yt.get(w);j.outputColorSpace=F.outputColorSpace,j.batching=F.batching,j.batchingColor=F.batchingColor,j.instancing=F.instancing,j.instancingColor=F.instancingColor,j.instancingMorph=F.instancingMorph,j.skinning=F.skinning,j.morphTargets=F.morphTargets,j.morphNormals=F.morphNormals,j.morphColors=F.morphColors,j.morphTargetsCount=F.morphTargetsCount,j.numClippingPlanes=F.numClippingPlanes,j.numIntersection=F.numClipIntersection,j.vertexAlphas=F.vertexAlphas,j.vertexTangents=F.vertexTangents,j.toneMapping=F.toneMapping}function ia(w,F,j,Y,Z){F.isScene!==!0&&(F=pe),Qt.resetTextureUnits();let Pt=F.fog,Ut=Y.isMeshStandardMaterial||Y.isMeshLambertMaterial||Y.isMeshPhongMaterial?F.environment:null,It=ct===null?L.outputColorSpace:ct.isXRRenderTarget===!0?ct.texture.colorSpace:Me.workingColorSpace,kt=Y.isMeshStandardMaterial||Y.isMeshLambertMaterial&&!Y.envMap||Y.isMeshPhongMaterial&&!Y.envMap,Zt=R.get(Y.envMap||Ut,kt),he=Y.vertexColors===!0&&!!j.attributes.color&&j.attributes.color.itemSize===4,be=!!j.attributes.tangent&&(!!Y.normalMap||Y.anisotropy>0),qt=!!j.morphAttributes.position,Se=!!j.morphAttributes.normal,tn=!!j.morphAttributes.color,Oe=as;Y.toneMapped&&(ct===null||ct.isXRRenderTarget===!0)&&(Oe=L.toneMapping);let Fe=j.morphAttributes.position||j.morphAttributes.normal||j.morphAttributes.color,xn=Fe!==void 0?Fe.length:0,Ht=Yt.get(Y),un=A.state.lights;if(yt===!0&&(Ft===!0||w!==Q)){let Be=w===Q&&Y.id===K;st.setState(Y,w,Be)}let Te=!1,ps=!1;Y.version===Ht.__version?Ht.needsLights&&Ht.lightsStateVersion!==un.state.version||Z.isBatchedMesh&&Ht.batching===!1||!Z.isBatchedMesh&&Ht.batching===!0||Z.isBatchedMesh&&Ht.batchingColor===!0&&Z._colorsTexture===null||Z.isBatchedMesh&&Ht.batchingColor===!1&&Z._colorsTexture!==null||Z.isInstancedMesh&&Ht.instancing===!1||!Z.isInstancedMesh&&Ht.instancing===!0||Z.isSkinnedMesh&&Ht.skinning===!1||!Z.isSkinnedMesh&&Ht.skinning===!0||Z.isInstancedMesh&&Ht.instancingColor===!0&&Z.instanceColor===null||Z.isInstancedMesh&&Ht.instancingColor===!1&&Z.instanceColor!==null||Z.isInstancedMesh&&Ht.instancingMorph===!0&&Z.morphTexture===null||Z.isInstancedMesh&&Ht.instancingMorph===!1&&Z.morphTexture!==null||Ht.envMap!==Zt||Y.fog===!0&&Ht.fog!==Pt||Ht.numClippingPlanes!==void 0&&(Ht.numClippingPlanes!==st.numPlanes||Ht.numIntersection!==st.numIntersection)||Ht.vertexAlphas!==he||Ht.vertexTangents!==be||Ht.morphTargets!==qt||Ht.morphNormals!==Se||Ht.morphColors!==tn||Ht.morphTargetsCount!==xn||Ht.numLightProbeGrids!==cn(A.state.lightProbeGridArray)?Te=!0:(Ht.outputColorSpace!==It||Ht.toneMapping!==Oe)&&(ps=!0):(Te=!0,Ht.__version=Y.version);let dn=Ht.currentProgram;(Te===!0||ps===!0)&&(dn=ps===!0?ti(Y,F,Z,It,Oe):qi(Y,F,Z),V&&Y.isNodeMaterial&&V.onUpdateProgram(Y,dn,Ht));let Vr=!1,Yi=!1,ms=!1,ye=dn.getUniforms(),rn=Ht.uniforms;if(Tt.useProgram(dn.program)&&(Vr=!0,Yi=!0,ms=!0),Y.id!==K&&(K=Y.id,Yi=!0),Vr||Q!==w){Tt.buffers.depth.getReversed()&&w.reversedDepth!==!0&&(w._reversedDepth=!0,w.updateProjectionMatrix()),ye.setValue(U,"projectionMatrix",w.projectionMatrix),ye.setValue(U,"viewMatrix",w.matrixWorldInverse);let fn=ye.map.cameraPosition;fn!==void 0&&fn.setValue(U,te.setFromMatrixPosition(w.matrixWorld)),ce.logarithmicDepthBuffer&&ye.setValue(U,"logDepthBufFC",2/(Math.log(w.far+1)/Math.LN2)),(Y.isMeshPhongMaterial||Y.isMeshToonMaterial||Y.isMeshLambertMaterial||Y.isMeshBasicMaterial||Y.isMeshStandardMaterial||Y.isShaderMaterial)&&ye.setValue(U,"isOrthographic",w.isOrthographicCamera===!0),Q!==w&&(Q=w,Yi=!0,ms=!0)}if(Ht.needsLights&&(un.state.sunShadowMap.length>0&&ye.setValue(U,"sunShadowMap",un.state.sunShadowMap,Qt),un.state.directionalShadowMap.length>0&&ye.setValue(U,"directionalShadowMap",un.state.directionalShadowMap,Qt),un.state.spotShadowMap.length>0&&ye.setValue(U,"spotShadowMap",un.state.spotShadowMap,Qt),un.state.pointShadowMap.length>0&&ye.setValue(U,"pointShadowMap",un.state.pointShadowMap,Qt)),Z.isSkinnedMesh){ye.setOptional(U,Z,"bindMatrix"),ye.setOptional(U,Z,"bindMatrixInverse");let Be=Z.skeleton;Be&&(Be.boneTexture===null&&Be.computeBoneTexture(),ye.setValue(U,"boneTexture",Be.boneTexture,Qt))}Z.isBatchedMesh&&(ye.setOptional(U,Z,"batchingTexture"),ye.setValue(U,"batchingTexture",Z._matricesTexture,Qt),ye.setOptional(U,Z,"batchingIdTexture"),ye.setValue(U,"batchingIdTexture",Z._indirectTexture,Qt),ye.setOptional(U,Z,"batchingColorTexture"),Z._colorsTexture!==null&&ye.setValue(U,"batchingColorTexture",Z._colorsTexture,Qt));let Vn=j.morphAttributes;if((Vn.position!==void 0||Vn.normal!==void 0||Vn.color!==void 0)&&rt.update(Z,j,dn),(Yi||Ht.receiveShadow!==Z.receiveShadow)&&(Ht.receiveShadow=Z.receiveShadow,ye.setValue(U,"receiveShadow",Z.receiveShadow)),(Y.isMeshStandardMaterial||Y.isMeshLambertMaterial||Y.isMeshPhongMaterial)&&Y.envMap===null&&F.environment!==null&&(rn.envMapIntensity.value=F.environmentIntensity),rn.dfgLUT!==void 0&&(rn.dfgLUT.value=xA()),Yi){if(ye.setValue(U,"toneMappingExposure",L.toneMappingExposure),Ht.needsLights&&zr(rn,ms),Pt&&Y.fog===!0&&Mt.refreshFogUniforms(rn,Pt),Mt.refreshMaterialUniforms(rn,Y,wt,Lt,A.state.transmissionRenderTarget[w.id]),Ht.needsLights&&Ht.numLightProbeGrids>0){let Be=b,fn=0;for(let On of A.state.lightProbeGridArray)On.texture!==null&&(Be.textures[fn]=On.texture,Be.min[fn]=On.boundingBox.min,Be.max[fn]=On.boundingBox.max,Be.resolution[fn]=On.resolution,fn++);for(let On in Be)Be[On].length=fn;rn.probesSH.value=Be.textures,rn.probesMin.value=Be.min,rn.probesMax.value=Be.max,rn.probesResolution.value=Be.resolution}Yo.upload(U,Os(Ht),rn,Qt)}if(Y.isShaderMaterial&&Y.uniformsNeedUpdate===!0&&(Yo.upload(U,Os(Ht),rn,Qt),Y.uniformsNeedUpdate=!1),Y.isSpriteMaterial&&ye.setValue(U,"center",Z.center),ye.setValue(U,"modelViewMatrix",Z.modelViewMatrix),ye.setValue(U,"normalMatrix",Z.normalMatrix),ye.setValue(U,"modelMatrix",Z.matrixWorld),Y.uniformsGroups!==void 0){let Be=Y.uniformsGroups;for(let fn=0,On=Be.length;fn<On;fn++){let Ul=Be[fn];Jt.update(Ul,dn),Jt.bind(Ul,dn)}}return dn}function zr(w,F){w.ambientLightColor.needsUpdate=F,w.lightProbe.needsUpdate=F,w.sunLights.needsUpdate=F,w.sunLightShadows.needsUpdate=F,w.directionalLights.needsUpdate=F,w.directionalLightShadows.needsUpdate=F,w.pointLights.needsUpdate=F,w.pointLightShadows.needsUpdate=F,w.spotLights.needsUpdate=F,w.spotLightShadows.needsUpdate=F,w.rectAreaLights.needsUpdate=F,w.hemisphereLights.needsUpdate=F}function Fs(w){return w.isMeshLambertMaterial||w.isMeshToonMaterial||w.isMeshPhongMaterial||w.isMeshStandardMaterial||w.isShadowMaterial||w.isShaderMaterial&&w.lights===!0}this.getActiveCubeFace=function(){return q},this.getActiveMipmapLevel=function(){return z},this.getRenderTarget=function(){return ct},this.setRenderTargetTextures=function(w,F,j){let Y=Yt.get(w);Y.__autoAllocateDepthBuffer=w.resolveDepthBuffer===!1,Y.__autoAllocateDepthBuffer===!1&&(Y.__useRenderToTexture=!1),Yt.get(w.texture).__webglTexture=F,Yt.get(w.depthTexture).__webglTexture=Y.__autoAllocateDepthBuffer?void 0:j,Y.__hasExternalTextures=!0},this.setRenderTargetFramebuffer=function(w,F){let j=Yt.get(w);j.__webglFramebuffer=F,j.__useDefaultFramebuffer=F===void 0},this.setRenderTarget=function(w,F=0,j=0){ct=w,q=F,z=j;let Y=null,Z=!1,Pt=!1;if(w){let It=Yt.get(w);if(It.__useDefaultFramebuffer!==void 0){Tt.bindFramebuffer(U.FRAMEBUFFER,It.__webglFramebuffer),et.copy(w.viewport),ft.copy(w.scissor),ht=w.scissorTest,Tt.viewport(et),Tt.scissor(ft),Tt.setScissorTest(ht),K=-1;return}else if(It.__webglFramebuffer===void 0)Qt.setupRenderTarget(w);else if(It.__hasExternalTextures)Qt.rebindTextures(w,Yt.get(w.texture).__webglTexture,Yt.get(w.depthTexture).__webglTexture);else if(w.depthBuffer){let he=w.depthTexture;if(It.__boundDepthTexture!==he){if(he!==null&&Yt.has(he)&&(w.width!==he.image.width||w.height!==he.image.height))throw new Error("THREE.WebGLRenderer: Attached DepthTexture is initialized to the incorrect size.");Qt.setupDepthRenderbuffer(w)}}let kt=w.texture;(kt.isData3DTexture||kt.isDataArrayTexture||kt.isCompressedArrayTexture)&&(Pt=!0);let Zt=Yt.get(w).__webglFramebuffer;w.isWebGLCubeRenderTarget?(Array.isArray(Zt[F])?Y=Zt[F][j]:Y=Zt[F],Z=!0):w.samples>0&&Qt.useMultisampledRTT(w)===!1?Y=Yt.get(w).__webglMultisampledFramebuffer:Array.isArray(Zt)?Y=Zt[j]:Y=Zt,et.copy(w.viewport),ft.copy(w.scissor),ht=w.scissorTest}else et.copy(Kt).multiplyScalar(wt).floor(),ft.copy(se).multiplyScalar(wt).floor(),ht=ne;if(j!==0&&(Y=W),Tt.bindFramebuffer(U.FRAMEBUFFER,Y)&&Tt.drawBuffers(w,Y),Tt.viewport(et),Tt.scissor(ft),Tt.setScissorTest(ht),Z){let It=Yt.get(w.texture);U.framebufferTexture2D(U.FRAMEBUFFER,U.COLOR_ATTACHMENT0,U.TEXTURE_CUBE_MAP_POSITIVE_X+F,It.__webglTexture,j)}else if(Pt){let It=F;for(let kt=0;kt<w.textures.length;kt++){let Zt=Yt.get(w.textures[kt]);U.framebufferTextureLayer(U.FRAMEBUFFER,U.COLOR_ATTACHMENT0+kt,Zt.__webglTexture,j,It)}}else if(w!==null&&j!==0){let It=Yt.get(w.texture);U.framebufferTexture2D(U.FRAMEBUFFER,U.COLOR_ATTACHMENT0,U.TEXTURE_2D,It.__webglTexture,j)}K=-1};function Gr(w){let F=Yt.get(w);return(F.__readFormat!==w.format||F.__readType!==w.type)&&(F.__readFormat=w.format,F.__readType=w.type,F.__formatReadable=ce.textureFormatReadable(w.format),F.__typeReadable=ce.textureTypeReadable(w.type)),F}this.readRenderTargetPixels=function(w,F,j,Y,Z,Pt,Ut,It=0){if(!(w&&w.isWebGLRenderTarget)){le("WebGLRenderer.readRenderTargetPixels: renderTarget is not THREE.WebGLRenderTarget.");return}let kt=Yt.get(w).__webglFramebuffer;if(w.isWebGLCubeRenderTarget&&Ut!==void 0&&(kt=kt[Ut],Array.isArray(kt)&&(kt=kt[0])),kt){Tt.bindFramebuffer(U.FRAMEBUFFER,kt);try{let Zt=w.textures[It],he=Zt.format,be=Zt.type;w.textures.length>1&&U.readBuffer(U.COLOR_ATTACHMENT0+It);let qt=Gr(Zt);if(qt.__formatReadable===!1){le("WebGLRenderer.readRenderTargetPixels: renderTarget is not in RGBA or implementation defined format.");return}if(qt.__typeReadable===!1){le("WebGLRenderer.readRenderTargetPixels: renderTarget is not in UnsignedByteType or implementation defined type.");return}F>=0&&F<=w.width-Y&&j>=0&&j<=w.height-Z&&U.readPixels(F,j,Y,Z,bt.convert(he),bt.convert(be),Pt)}finally{let Zt=ct!==null?Yt.get(ct).__webglFramebuffer:null;Tt.bindFramebuffer(U.FRAMEBUFFER,Zt)}}},this.readRenderTargetPixelsAsync=async function(w,F,j,Y,Z,Pt,Ut,It=0){if(!(w&&w.isWebGLRenderTarget))throw new Error("THREE.WebGLRenderer.readRenderTargetPixels: renderTarget is not THREE.WebGLRenderTarget.");let kt=Yt.get(w).__webglFramebuffer;if(w.isWebGLCubeRenderTarget&&Ut!==void 0&&(kt=kt[Ut],Array.isArray(kt)&&(kt=kt[0])),kt)if(F>=0&&F<=w.width-Y&&j>=0&&j<=w.height-Z){Tt.bindFramebuffer(U.FRAMEBUFFER,kt);let Zt=w.textures[It],he=Zt.format,be=Zt.type;w.textures.length>1&&U.readBuffer(U.COLOR_ATTACHMENT0+It);let qt=Gr(Zt);if(qt.__formatReadable===!1)throw new Error("THREE.WebGLRenderer.readRenderTargetPixelsAsync: renderTarget is not in RGBA or implementation defined format.");if(qt.__typeReadable===!1)throw new Error("THREE.WebGLRenderer.readRenderTargetPixelsAsync: renderTarget is not in UnsignedByteType or implementation defined type.");let Se=U.createBuffer();U.bindBuffer(U.PIXEL_PACK_BUFFER,Se),U.bufferData(U.PIXEL_PACK_BUFFER,Pt.byteLength,U.STREAM_READ),U.readPixels(F,j,Y,Z,bt.convert(he),bt.convert(be),0),U.bindBuffer(U.PIXEL_PACK_BUFFER,null);let tn=ct!==null?Yt.get(ct).__webglFramebuffer:null;Tt.bindFramebuffer(U.FRAMEBUFFER,tn);let Oe=U.fenceSync(U.SYNC_GPU_COMMANDS_COMPLETE,0);return U.flush(),await __(U,Oe,4),U.bindBuffer(U.PIXEL_PACK_BUFFER,Se),U.getBufferSubData(U.PIXEL_PACK_BUFFER,0,Pt),U.bindBuffer(U.PIXEL_PACK_BUFFER,null),U.deleteBuffer(Se),U.deleteSync(Oe),Pt}else throw new Error("THREE.WebGLRenderer.readRenderTargetPixelsAsync: requested read bounds are out of range.")},this.copyFramebufferToTexture=function(w,F=null,j=0){let Y=Math.pow(2,-j),Z=Math.floor(w.image.width*Y),Pt=Math.floor(w.image.height*Y),Ut=F!==null?F.x:0,It=F!==null?F.y:0;Qt.setTexture2D(w,0),U.copyTexSubImage2D(U.TEXTURE_2D,j,0,0,Ut,It,Z,Pt),Tt.unbindTexture()},this.copyTextureToTexture=function(w,F,j=null,Y=null,Z=0,Pt=0){let Ut,It,kt,Zt,he,be,qt,Se,tn,Oe=w.isCompressedTexture?w.mipmaps[Pt]:w.image;if(j!==null)Ut=j.max.x-j.min.x,It=j.max.y-j.min.y,kt=j.isBox3?j.max.z-j.min.z:1,Zt=j.min.x,he=j.min.y,be=j.isBox3?j.min.z:0;else{let ye=Math.pow(2,-Z);Ut=Math.floor(Oe.width*ye),It=Math.floor(Oe.height*ye),w.isDataArrayTexture?kt=Oe.depth:w.isData3DTexture?kt=Math.floor(Oe.depth*ye):kt=1,Zt=0,he=0,be=0}Y!==null?(qt=Y.x,Se=Y.y,tn=Y.z):(qt=0,Se=0,tn=0);let Fe=bt.convert(F.format),xn=bt.convert(F.type),Ht;F.isData3DTexture?(Qt.setTexture3D(F,0),Ht=U.TEXTURE_3D):F.isDataArrayTexture||F.isCompressedArrayTexture?(Qt.setTexture2DArray(F,0),Ht=U.TEXTURE_2D_ARRAY):(Qt.setTexture2D(F,0),Ht=U.TEXTURE_2D),Tt.activeTexture(U.TEXTURE0),Tt.pixelStorei(U.UNPACK_FLIP_Y_WEBGL,F.flipY),Tt.pixelStorei(U.UNPACK_PREMULTIPLY_ALPHA_WEBGL,F.premultiplyAlpha),Tt.pixelStorei(U.UNPACK_ALIGNMENT,F.unpackAlignment);let un=Tt.getParameter(U.UNPACK_ROW_LENGTH),Te=Tt.getParameter(U.UNPACK_IMAGE_HEIGHT),ps=Tt.getParameter(U.UNPACK_SKIP_PIXELS),dn=Tt.getParameter(U.UNPACK_SKIP_ROWS),Vr=Tt.getParameter(U.UNPACK_SKIP_IMAGES);Tt.pixelStorei(U.UNPACK_ROW_LENGTH,Oe.width),Tt.pixelStorei(U.UNPACK_IMAGE_HEIGHT,Oe.height),Tt.pixelStorei(U.UNPACK_SKIP_PIXELS,Zt),Tt.pixelStorei(U.UNPACK_SKIP_ROWS,he),Tt.pixelStorei(U.UNPACK_SKIP_IMAGES,be);let Yi=w.isDataArrayTexture||w.isData3DTexture,ms=F.isDataArrayTexture||F.isData3DTexture;if(w.isDepthTexture){let ye=Yt.get(w),rn=Yt.get(F),Vn=Yt.get(ye.__renderTarget),Be=Yt.get(rn.__renderTarget);Tt.bindFramebuffer(U.READ_FRAMEBUFFER,Vn.__webglFramebuffer),Tt.bindFramebuffer(U.DRAW_FRAMEBUFFER,Be.__webglFramebuffer);for(let fn=0;fn<kt;fn++)Yi&&(U.framebufferTextureLayer(U.READ_FRAMEBUFFER,U.COLOR_ATTACHMENT0,Yt.get(w).__webglTexture,Z,be+fn),U.framebufferTextureLayer(U.DRAW_FRAMEBUFFER,U.COLOR_ATTACHMENT0,Yt.get(F).__webglTexture,Pt,tn+fn)),U.blitFramebuffer(Zt,he,Zt+Ut,he+It,qt,Se,qt+Ut,Se+It,U.DEPTH_BUFFER_BIT,U.NEAREST);Tt.bindFramebuffer(U.READ_FRAMEBUFFER,null),Tt.bindFramebuffer(U.DRAW_FRAMEBUFFER,null)}else if(Z!==0||w.isRenderTargetTexture||Yt.has(w)){let ye=Yt.get(w),rn=Yt.get(F);Tt.bindFramebuffer(U.READ_FRAMEBUFFER,D),Tt.bindFramebuffer(U.DRAW_FRAMEBUFFER,G);for(let Vn=0;Vn<kt;Vn++)Yi?U.framebufferTextureLayer(U.READ_FRAMEBUFFER,U.COLOR_ATTACHMENT0,ye.__webglTexture,Z,be+Vn):U.framebufferTexture2D(U.READ_FRAMEBUFFER,U.COLOR_ATTACHMENT0,U.TEXTURE_2D,ye.__webglTexture,Z),ms?U.framebufferTextureLayer(U.DRAW_FRAMEBUFFER,U.COLOR_ATTACHMENT0,rn.__webglTexture,Pt,tn+Vn):U.framebufferTexture2D(U.DRAW_FRAMEBUFFER,U.COLOR_ATTACHMENT0,U.TEXTURE_2D,rn.__webglTexture,Pt),Z!==0?U.blitFramebuffer(Zt,he,Zt+Ut,he+It,qt,Se,qt+Ut,Se+It,U.COLOR_BUFFER_BIT,U.NEAREST):ms?U.copyTexSubImage3D(Ht,Pt,qt,Se,tn+Vn,Zt,he,Ut,It):U.copyTexSubImage2D(Ht,Pt,qt,Se,Zt,he,Ut,It);Tt.bindFramebuffer(U.READ_FRAMEBUFFER,null),Tt.bindFramebuffer(U.DRAW_FRAMEBUFFER,null)}else ms?w.isDataTexture||w.isData3DTexture?U.texSubImage3D(Ht,Pt,qt,Se,tn,Ut,It,kt,Fe,xn,Oe.data):F.isCompressedArrayTexture?U.compressedTexSubImage3D(Ht,Pt,qt,Se,tn,Ut,It,kt,Fe,Oe.data):U.texSubImage3D(Ht,Pt,qt,Se,tn,Ut,It,kt,Fe,xn,Oe):w.isDataTexture?U.texSubImage2D(U.TEXTURE_2D,Pt,qt,Se,Ut,It,Fe,xn,Oe.data):w.isCompressedTexture?U.compressedTexSubImage2D(U.TEXTURE_2D,Pt,qt,Se,Oe.width,Oe.height,Fe,Oe.data):U.texSubImage2D(U.TEXTURE_2D,Pt,qt,Se,Ut,It,Fe,xn,Oe);Tt.pixelStorei(U.UNPACK_ROW_LENGTH,un),Tt.pixelStorei(U.UNPACK_IMAGE_HEIGHT,Te),Tt.pixelStorei(U.UNPACK_SKIP_PIXELS,ps),Tt.pixelStorei(U.UNPACK_SKIP_ROWS,dn),Tt.pixelStorei(U.UNPACK_SKIP_IMAGES,Vr),Pt===0&&F.generateMipmaps===!0&&F.mipmapsAutoUpdate===!0&&U.generateMipmap(Ht),Tt.unbindTexture()},this.initRenderTarget=function(w){Yt.get(w).__webglFramebuffer===void 0&&Qt.setupRenderTarget(w)},this.initTexture=function(w){w.isCubeTexture?Qt.setTextureCube(w,0):w.isData3DTexture?Qt.setTexture3D(w,0):w.isDataArrayTexture||w.isCompressedArrayTexture?Qt.setTexture2DArray(w,0):Qt.setTexture2D(w,0),Tt.unbindTexture()},this.resetState=function(){q=0,z=0,ct=null,Tt.reset(),Ct.reset()},typeof __THREE_DEVTOOLS__<"u"&&__THREE_DEVTOOLS__.dispatchEvent(new CustomEvent("observe",{detail:this}))}get coordinateSystem(){return Ei}get outputColorSpace(){return this._outputColorSpace}set outputColorSpace(t){this._outputColorSpace=t;let e=this.getContext();e.drawingBufferColorSpace=Me._getDrawingBufferColorSpace(t),e.unpackColorSpace=Me._getUnpackColorSpace()}};var ay={type:"change"},wp={type:"start"},cy={type:"end"},Eu=new Mr,ly=new ui,vA=Math.cos(70*xu.DEG2RAD),Tn=new B,Qn=2*Math.PI,De={NONE:-1,ROTATE:0,DOLLY:1,PAN:2,TOUCH_ROTATE:3,TOUCH_PAN:4,TOUCH_DOLLY_PAN:5,TOUCH_DOLLY_ROTATE:6},Mp=1e-6,Au=class extends cl{constructor(t,e=null){super(t,e),this.state=De.NONE,this.target=new B,this.cursor=new B,this.minDistance=0,this.maxDistance=1/0,this.minZoom=0,this.maxZoom=1/0,this.minTargetRadius=0,this.maxTargetRadius=1/0,this.minPolarAngle=0,this.maxPolarAngle=Math.PI,this.minAzimuthAngle=-1/0,this.maxAzimuthAngle=1/0,this.enableDamping=!1,this.dampingFactor=.05,this.enableZoom=!0,this.zoomSpeed=1,this.enableRotate=!0,this.rotateSpeed=1,this.keyRotateSpeed=1,this.enablePan=!0,this.panSpeed=1,this.screenSpacePanning=!0,this.keyPanSpeed=7,this.zoomToCursor=!1,this.autoRotate=!1,this.autoRotateSpeed=2,this.keys={LEFT:"ArrowLeft",UP:"ArrowUp",RIGHT:"ArrowRight",BOTTOM:"ArrowDown"},this.mouseButtons={LEFT:_i.ROTATE,MIDDLE:_i.DOLLY,RIGHT:_i.PAN},this.touches={ONE:Ai.ROTATE,TWO:Ai.DOLLY_PAN},this.target0=this.target.clone(),this.position0=this.object.position.clone(),this.zoom0=this.object.zoom,this._cursorStyle="auto",this._domElementKeyEvents=null,this._lastPosition=new B,this._lastQuaternion=new di,this._lastTargetPosition=new B,this._quat=new di().setFromUnitVectors(t.up,new B(0,1,0)),this._quatInverse=this._quat.clone().invert(),this._spherical=new Vo,this._sphericalDelta=new Vo,this._scale=1,this._panOffset=new B,this._rotateStart=new gt,this._rotateEnd=new gt,this._rotateDelta=new gt,this._panStart=new gt,this._panEnd=new gt,this._panDelta=new gt,this._dollyStart=new gt,this._dollyEnd=new gt,this._dollyDelta=new gt,this._dollyDirection=new B,this._mouse=new gt,this._performCursorZoom=!1,this._pointers=[],this._pointerPositions={},this._controlActive=!1,this._onPointerMove=SA.bind(this),this._onPointerDown=bA.bind(this),this._onPointerUp=MA.bind(this),this._onContextMenu=PA.bind(this),this._onMouseWheel=EA.bind(this),this._onKeyDown=AA.bind(this),this._onTouchStart=CA.bind(this),this._onTouchMove=RA.bind(this),this._onMouseDown=wA.bind(this),this._onMouseMove=TA.bind(this),this._interceptControlDown=IA.bind(this),this._interceptControlUp=LA.bind(this),this.domElement!==null&&this.connect(this.domElement),this.update()}set cursorStyle(t){this._cursorStyle=t,t==="grab"?this.domElement.style.cursor="grab":this.domElement.style.cursor="auto"}get cursorStyle(){return this._cursorStyle}connect(t){super.connect(t),this.domElement.addEventListener("pointerdown",this._onPointerDown),this.domElement.addEventListener("pointercancel",this._onPointerUp),this.domElement.addEventListener("contextmenu",this._onContextMenu),this.domElement.addEventListener("wheel",this._onMouseWheel,{passive:!1}),this.domElement.ownerDocument.addEventListener("keydown",this._interceptControlDown,{passive:!0,capture:!0}),this.domElement.style.touchAction="none"}disconnect(){this.state=De.NONE,this.domElement.removeEventListener("pointerdown",this._onPointerDown),this.domElement.ownerDocument.removeEventListener("pointermove",this._onPointerMove),this.domElement.ownerDocument.removeEventListener("pointerup",this._onPointerUp),this.domElement.removeEventListener("pointercancel",this._onPointerUp),this.domElement.removeEventListener("wheel",this._onMouseWheel),this.domElement.removeEventListener("contextmenu",this._onContextMenu),this.stopListenToKeyEvents(),this.domElement.ownerDocument.removeEventListener("keydown",this._interceptControlDown,{capture:!0}),this.domElement.ownerDocument.removeEventListener("keyup",this._interceptControlUp,{capture:!0}),this._controlActive=!1,this._pointers.length=0,this._pointerPositions={},this.domElement.style.touchAction="",this.domElement.style.cursor="auto"}dispose(){this.disconnect()}getPolarAngle(){return this._spherical.phi}getAzimuthalAngle(){return this._spherical.theta}getDistance(){return this.object.position.distanceTo(this.target)}listenToKeyEvents(t){t.addEventListener("keydown",this._onKeyDown),this._domElementKeyEvents=t}stopListenToKeyEvents(){this._domElementKeyEvents!==null&&(this._domElementKeyEvents.removeEventListener("keydown",this._onKeyDown),this._domElementKeyEvents=null)}saveState(){this.target0.copy(this.target),this.position0.copy(this.object.position),this.zoom0=this.object.zoom}reset(){this.target.copy(this.target0),this.object.position.copy(this.position0),this.object.zoom=this.zoom0,this.object.updateProjectionMatrix(),this.dispatchEvent(ay),this.update(),this.state=De.NONE}pan(t,e){this._pan(t,e),this.update()}dollyIn(t){this._dollyIn(t),this.update()}dollyOut(t){this._dollyOut(t),this.update()}rotateLeft(t){this._rotateLeft(t),this.update()}rotateUp(t){this._rotateUp(t),this.update()}update(t=null){let e=this.object.position;Tn.copy(e).sub(this.target),Tn.applyQuaternion(this._quat),this._spherical.setFromVector3(Tn),this.autoRotate&&this.state===De.NONE&&this._rotateLeft(this._getAutoRotationAngle(t)),this.enableDamping?(this._spherical.theta+=this._sphericalDelta.theta*this.dampingFactor,this._spherical.phi+=this._sphericalDelta.phi*this.dampingFactor):(this._spherical.theta+=this._sphericalDelta.theta,this._spherical.phi+=this._sphericalDelta.phi);let n=this.minAzimuthAngle,s=this.maxAzimuthAngle;isFinite(n)&&isFinite(s)&&(n<-Math.PI?n+=Qn:n>Math.PI&&(n-=Qn),s<-Math.PI?s+=Qn:s>Math.PI&&(s-=Qn),n<=s?this._spherical.theta=Math.max(n,Math.min(s,this._spherical.theta)):this._spherical.theta=this._spherical.theta>(n+s)/2?Math.max(n,this._spherical.theta):Math.min(s,this._spherical.theta)),this._spherical.phi=Math.max(this.minPolarAngle,Math.min(this.maxPolarAngle,this._spherical.phi)),this._spherical.makeSafe(),this.enableDamping===!0?this.target.addScaledVector(this._panOffset,this.dampingFactor):this.target.add(this._panOffset),this.target.sub(this.cursor),this.target.clampLength(this.minTargetRadius,this.maxTargetRadius),this.target.add(this.cursor);let r=!1;if(this.zoomToCursor&&this._performCursorZoom||this.object.isOrthographicCamera)this._spherical.radius=this._clampDistance(this._spherical.radius);else{let o=this._spherical.radius;this._spherical.radius=this._clampDistance(this._spherical.radius*this._scale),r=o!=this._spherical.radius}if(Tn.setFromSpherical(this._spherical),Tn.applyQuaternion(this._quatInverse),e.copy(this.target).add(Tn),this.object.lookAt(this.target),this.enableDamping===!0?(this._sphericalDelta.theta*=1-this.dampingFactor,this._sphericalDelta.phi*=1-this.dampingFactor,this._panOffset.multiplyScalar(1-this.dampingFactor)):(this._sphericalDelta.set(0,0,0),this._panOffset.set(0,0,0)),this.zoomToCursor&&this._performCursorZoom){let o=null;if(this.object.isPerspectiveCamera){let a=Tn.length();o=this._clampDistance(a*this._scale);let l=a-o;this.object.position.addScaledVector(this._dollyDirection,l),this.object.updateMatrixWorld(),r=!!l}else if(this.object.isOrthographicCamera){let a=new B(this._mouse.x,this._mouse.y,0);a.unproject(this.object);let l=this.object.zoom;this.object.zoom=Math.max(this.minZoom,Math.min(this.maxZoom,this.object.zoom/this._scale)),this.object.updateProjectionMatrix(),r=l!==this.object.zoom;let c=new B(this._mouse.x,this._mouse.y,0);c.unproject(this.object),this.object.position.sub(c).add(a),this.object.updateMatrixWorld(),o=Tn.length()}else console.warn("WARNING: OrbitControls.js encountered an unknown camera type - zoom to cursor disabled."),this.zoomToCursor=!1;o!==null&&(this.screenSpacePanning?this.target.set(0,0,-1).transformDirection(this.object.matrix).multiplyScalar(o).add(this.object.position):(Eu.origin.copy(this.object.position),Eu.direction.set(0,0,-1).transformDirection(this.object.matrix),Math.abs(this.object.up.dot(Eu.direction))<vA?this.object.lookAt(this.target):(ly.setFromNormalAndCoplanarPoint(this.object.up,this.target),Eu.intersectPlane(ly,this.target))))}else if(this.object.isOrthographicCamera){let o=this.object.zoom;this.object.zoom=Math.max(this.minZoom,Math.min(this.maxZoom,this.object.zoom/this._scale)),o!==this.object.zoom&&(this.object.updateProjectionMatrix(),r=!0)}return this._scale=1,this._performCursorZoom=!1,r||this._lastPosition.distanceToSquared(this.object.position)>Mp||8*(1-this._lastQuaternion.dot(this.object.quaternion))>Mp||this._lastTargetPosition.distanceToSquared(this.target)>Mp?(this.dispatchEvent(ay),this._lastPosition.copy(this.object.position),this._lastQuaternion.copy(this.object.quaternion),this._lastTargetPosition.copy(this.target),!0):!1}_getAutoRotationAngle(t){return t!==null?Qn/60*this.autoRotateSpeed*t:Qn/60/60*this.autoRotateSpeed}_getZoomScale(t){let e=Math.abs(t*.01);return Math.pow(.95,this.zoomSpeed*e)}_rotateLeft(t){this._sphericalDelta.theta-=t}_rotateUp(t){this._sphericalDelta.phi-=t}_panLeft(t,e){Tn.setFromMatrixColumn(e,0),Tn.multiplyScalar(-t),this._panOffset.add(Tn)}_panUp(t,e){this.screenSpacePanning===!0?Tn.setFromMatrixColumn(e,1):(Tn.setFromMatrixColumn(e,0),Tn.crossVectors(this.object.up,Tn)),Tn.multiplyScalar(t),this._panOffset.add(Tn)}_pan(t,e){let n=this.domElement;if(this.object.isPerspectiveCamera){let s=this.object.position;Tn.copy(s).sub(this.target);let r=Tn.length();r*=Math.tan(this.object.fov/2*Math.PI/180),this._panLeft(2*t*r/n.clientHeight,this.object.matrix),this._panUp(2*e*r/n.clientHeight,this.object.matrix)}else this.object.isOrthographicCamera?(this._panLeft(t*(this.object.right-this.object.left)/this.object.zoom/n.clientWidth,this.object.matrix),this._panUp(e*(this.object.top-this.object.bottom)/this.object.zoom/n.clientHeight,this.object.matrix)):(console.warn("WARNING: OrbitControls.js encountered an unknown camera type - pan disabled."),this.enablePan=!1)}_dollyOut(t){this.object.isPerspectiveCamera||this.object.isOrthographicCamera?this._scale/=t:(console.warn("WARNING: OrbitControls.js encountered an unknown camera type - dolly/zoom disabled."),this.enableZoom=!1)}_dollyIn(t){this.object.isPerspectiveCamera||this.object.isOrthographicCamera?this._scale*=t:(console.warn("WARNING: OrbitControls.js encountered an unknown camera type - dolly/zoom disabled."),this.enableZoom=!1)}_updateZoomParameters(t,e){if(!this.zoomToCursor)return;this._performCursorZoom=!0;let n=this.domElement.getBoundingClientRect(),s=t-n.left,r=e-n.top,o=n.width,a=n.height;this._mouse.x=s/o*2-1,this._mouse.y=-(r/a)*2+1,this._dollyDirection.set(this._mouse.x,this._mouse.y,1).unproject(this.object).sub(this.object.position).normalize()}_clampDistance(t){return Math.max(this.minDistance,Math.min(this.maxDistance,t))}_handleMouseDownRotate(t){this._rotateStart.set(t.clientX,t.clientY)}_handleMouseDownDolly(t){this._updateZoomParameters(t.clientX,t.clientY),this._dollyStart.set(t.clientX,t.clientY)}_handleMouseDownPan(t){this._panStart.set(t.clientX,t.clientY)}_handleMouseMoveRotate(t){this._rotateEnd.set(t.clientX,t.clientY),this._rotateDelta.subVectors(this._rotateEnd,this._rotateStart).multiplyScalar(this.rotateSpeed);let e=this.domElement;this._rotateLeft(Qn*this._rotateDelta.x/e.clientHeight),this._rotateUp(Qn*this._rotateDelta.y/e.clientHeight),this._rotateStart.copy(this._rotateEnd),this.update()}_handleMouseMoveDolly(t){this._dollyEnd.set(t.clientX,t.clientY),this._dollyDelta.subVectors(this._dollyEnd,this._dollyStart),this._dollyDelta.y>0?this._dollyOut(this._getZoomScale(this._dollyDelta.y)):this._dollyDelta.y<0&&this._dollyIn(this._getZoomScale(this._dollyDelta.y)),this._dollyStart.copy(this._dollyEnd),this.zoomToCursor&&(this._performCursorZoom=!0,this._dollyDirection.set(this._mouse.x,this._mouse.y,1).unproject(this.object).sub(this.object.position).normalize()),this.update()}_handleMouseMovePan(t){this._panEnd.set(t.clientX,t.clientY),this._panDelta.subVectors(this._panEnd,this._panStart).multiplyScalar(this.panSpeed),this._pan(this._panDelta.x,this._panDelta.y),this._panStart.copy(this._panEnd),this.update()}_handleMouseWheel(t){this._updateZoomParameters(t.clientX,t.clientY),t.deltaY<0?this._dollyIn(this._getZoomScale(t.deltaY)):t.deltaY>0&&this._dollyOut(this._getZoomScale(t.deltaY)),this.update()}_handleKeyDown(t){let e=!1;switch(t.code){case this.keys.UP:t.ctrlKey||t.metaKey||t.shiftKey?this.enableRotate&&this._rotateUp(Qn*this.keyRotateSpeed/this.domElement.clientHeight):this.enablePan&&this._pan(0,this.keyPanSpeed),e=!0;break;case this.keys.BOTTOM:t.ctrlKey||t.metaKey||t.shiftKey?this.enableRotate&&this._rotateUp(-Qn*this.keyRotateSpeed/this.domElement.clientHeight):this.enablePan&&this._pan(0,-this.keyPanSpeed),e=!0;break;case this.keys.LEFT:t.ctrlKey||t.metaKey||t.shiftKey?this.enableRotate&&this._rotateLeft(Qn*this.keyRotateSpeed/this.domElement.clientHeight):this.enablePan&&this._pan(this.keyPanSpeed,0),e=!0;break;case this.keys.RIGHT:t.ctrlKey||t.metaKey||t.shiftKey?this.enableRotate&&this._rotateLeft(-Qn*this.keyRotateSpeed/this.domElement.clientHeight):this.enablePan&&this._pan(-this.keyPanSpeed,0),e=!0;break}e&&(t.preventDefault(),this.update())}_handleTouchStartRotate(t){if(this._pointers.length===1)this._rotateStart.set(t.pageX,t.pageY);else{let e=this._getSecondPointerPosition(t),n=.5*(t.pageX+e.x),s=.5*(t.pageY+e.y);this._rotateStart.set(n,s)}}_handleTouchStartPan(t){if(this._pointers.length===1)this._panStart.set(t.pageX,t.pageY);else{let e=this._getSecondPointerPosition(t),n=.5*(t.pageX+e.x),s=.5*(t.pageY+e.y);this._panStart.set(n,s)}}_handleTouchStartDolly(t){let e=this._getSecondPointerPosition(t),n=t.pageX-e.x,s=t.pageY-e.y,r=Math.sqrt(n*n+s*s);this._dollyStart.set(0,r)}_handleTouchStartDollyPan(t){this.enableZoom&&this._handleTouchStartDolly(t),this.enablePan&&this._handleTouchStartPan(t)}_handleTouchStartDollyRotate(t){this.enableZoom&&this._handleTouchStartDolly(t),this.enableRotate&&this._handleTouchStartRotate(t)}_handleTouchMoveRotate(t){if(this._pointers.length==1)this._rotateEnd.set(t.pageX,t.pageY);else{let n=this._getSecondPointerPosition(t),s=.5*(t.pageX+n.x),r=.5*(t.pageY+n.y);this._rotateEnd.set(s,r)}this._rotateDelta.subVectors(this._rotateEnd,this._rotateStart).multiplyScalar(this.rotateSpeed);let e=this.domElement;this._rotateLeft(Qn*this._rotateDelta.x/e.clientHeight),this._rotateUp(Qn*this._rotateDelta.y/e.clientHeight),this._rotateStart.copy(this._rotateEnd)}_handleTouchMovePan(t){if(this._pointers.length===1)this._panEnd.set(t.pageX,t.pageY);else{let e=this._getSecondPointerPosition(t),n=.5*(t.pageX+e.x),s=.5*(t.pageY+e.y);this._panEnd.set(n,s)}this._panDelta.subVectors(this._panEnd,this._panStart).multiplyScalar(this.panSpeed),this._pan(this._panDelta.x,this._panDelta.y),this._panStart.copy(this._panEnd)}_handleTouchMoveDolly(t){let e=this._getSecondPointerPosition(t),n=t.pageX-e.x,s=t.pageY-e.y,r=Math.sqrt(n*n+s*s);this._dollyEnd.set(0,r),this._dollyDelta.set(0,Math.pow(this._dollyEnd.y/this._dollyStart.y,this.zoomSpeed)),this._dollyOut(this._dollyDelta.y),this._dollyStart.copy(this._dollyEnd);let o=(t.pageX+e.x)*.5,a=(t.pageY+e.y)*.5;this._updateZoomParameters(o,a)}_handleTouchMoveDollyPan(t){this.enableZoom&&this._handleTouchMoveDolly(t),this.enablePan&&this._handleTouchMovePan(t)}_handleTouchMoveDollyRotate(t){this.enableZoom&&this._handleTouchMoveDolly(t),this.enableRotate&&this._handleTouchMoveRotate(t)}_addPointer(t){this._pointers.push(t.pointerId)}_removePointer(t){delete this._pointerPositions[t.pointerId];for(let e=0;e<this._pointers.length;e++)if(this._pointers[e]==t.pointerId){this._pointers.splice(e,1);return}}_isTrackingPointer(t){for(let e=0;e<this._pointers.length;e++)if(this._pointers[e]==t.pointerId)return!0;return!1}_trackPointer(t){let e=this._pointerPositions[t.pointerId];e===void 0&&(e=new gt,this._pointerPositions[t.pointerId]=e),e.set(t.pageX,t.pageY)}_getSecondPointerPosition(t){let e=t.pointerId===this._pointers[0]?this._pointers[1]:this._pointers[0];return this._pointerPositions[e]}_customWheelEvent(t){let e=t.deltaMode,n={clientX:t.clientX,clientY:t.clientY,deltaY:t.deltaY};switch(e){case 1:n.deltaY*=16;break;case 2:n.deltaY*=100;break}return t.ctrlKey&&!this._controlActive&&(n.deltaY*=10),n}};function bA(i){this.enabled!==!1&&(this._pointers.length===0&&(this.domElement.setPointerCapture(i.pointerId),this.domElement.ownerDocument.addEventListener("pointermove",this._onPointerMove),this.domElement.ownerDocument.addEventListener("pointerup",this._onPointerUp)),!this._isTrackingPointer(i)&&(this._addPointer(i),i.pointerType==="touch"?this._onTouchStart(i):this._onMouseDown(i),this._cursorStyle==="grab"&&(this.domElement.style.cursor="grabbing")))}function SA(i){this.enabled!==!1&&(i.pointerType==="touch"?this._onTouchMove(i):this._onMouseMove(i))}function MA(i){switch(this._removePointer(i),this._pointers.length){case 0:this.domElement.releasePointerCapture(i.pointerId),this.domElement.ownerDocument.removeEventListener("pointermove",this._onPointerMove),this.domElement.ownerDocument.removeEventListener("pointerup",this._onPointerUp),this.dispatchEvent(cy),this.state=De.NONE,this._cursorStyle==="grab"&&(this.domElement.style.cursor="grab");break;case 1:let t=this._pointers[0],e=this._pointerPositions[t];this._onTouchStart({pointerId:t,pageX:e.x,pageY:e.y});break}}function wA(i){let t;switch(i.button){case 0:t=this.mouseButtons.LEFT;break;case 1:t=this.mouseButtons.MIDDLE;break;case 2:t=this.mouseButtons.RIGHT;break;default:t=-1}switch(t){case _i.DOLLY:if(this.enableZoom===!1)return;this._handleMouseDownDolly(i),this.state=De.DOLLY;break;case _i.ROTATE:if(i.ctrlKey||i.metaKey||i.shiftKey){if(this.enablePan===!1)return;this._handleMouseDownPan(i),this.state=De.PAN}else{if(this.enableRotate===!1)return;this._handleMouseDownRotate(i),this.state=De.ROTATE}break;case _i.PAN:if(i.ctrlKey||i.metaKey||i.shiftKey){if(this.enableRotate===!1)return;this._handleMouseDownRotate(i),this.state=De.ROTATE}else{if(this.enablePan===!1)return;this._handleMouseDownPan(i),this.state=De.PAN}break;default:this.state=De.NONE}this.state!==De.NONE&&this.dispatchEvent(wp)}function TA(i){switch(this.state){case De.ROTATE:if(this.enableRotate===!1)return;this._handleMouseMoveRotate(i);break;case De.DOLLY:if(this.enableZoom===!1)return;this._handleMouseMoveDolly(i);break;case De.PAN:if(this.enablePan===!1)return;this._handleMouseMovePan(i);break}}function EA(i){this.enabled===!1||this.enableZoom===!1||this.state!==De.NONE||(i.preventDefault(),this.dispatchEvent(wp),this._handleMouseWheel(this._customWheelEvent(i)),this.dispatchEvent(cy))}function AA(i){this.enabled!==!1&&this._handleKeyDown(i)}function CA(i){switch(this._trackPointer(i),this._pointers.length){case 1:switch(this.touches.ONE){case Ai.ROTATE:if(this.enableRotate===!1){this.state=De.NONE;break}this._handleTouchStartRotate(i),this.state=De.TOUCH_ROTATE;break;case Ai.PAN:if(this.enablePan===!1){this.state=De.NONE;break}this._handleTouchStartPan(i),this.state=De.TOUCH_PAN;break;default:this.state=De.NONE}break;case 2:switch(this.touches.TWO){case Ai.DOLLY_PAN:if(this.enableZoom===!1&&this.enablePan===!1)return;this._handleTouchStartDollyPan(i),this.state=De.TOUCH_DOLLY_PAN;break;case Ai.DOLLY_ROTATE:if(this.enableZoom===!1&&this.enableRotate===!1)return;this._handleTouchStartDollyRotate(i),this.state=De.TOUCH_DOLLY_ROTATE;break;default:this.state=De.NONE}break;default:this.state=De.NONE}this.state!==De.NONE&&this.dispatchEvent(wp)}function RA(i){switch(this._trackPointer(i),this.state){case De.TOUCH_ROTATE:if(this.enableRotate===!1)return;this._handleTouchMoveRotate(i),this.update();break;case De.TOUCH_PAN:if(this.enablePan===!1)return;this._handleTouchMovePan(i),this.update();break;case De.TOUCH_DOLLY_PAN:if(this.enableZoom===!1&&this.enablePan===!1)return;this._handleTouchMoveDollyPan(i),this.update();break;case De.TOUCH_DOLLY_ROTATE:if(this.enableZoom===!1&&this.enableRotate===!1)return;this._handleTouchMoveDollyRotate(i),this.update();break;default:this.state=De.NONE}}function PA(i){this.enabled!==!1&&i.preventDefault()}function IA(i){i.key==="Control"&&(this._controlActive=!0,this.domElement.ownerDocument.addEventListener("keyup",this._interceptControlUp,{passive:!0,capture:!0}))}function LA(i){i.key==="Control"&&(this._controlActive=!1,this.domElement.ownerDocument.removeEventListener("keyup",this._interceptControlUp,{passive:!0,capture:!0}))}var Tl=64,Cu=16,hy=2*Math.PI,Tp=["M0-1 .78.8 0 .42-.78.8Z","M0-1C.2-.6.66-.25.66.25A.66.66 0 0 1-.66.25C-.66-.25-.2-.6 0-1Z","M0-1 .62.05 0 .95-.62.05Z","M0-1 .6-.35.6.8-.6.8-.6-.35Z","M0-1 .24-.25.98.35.98.65.2.4.14.9-.14.9-.2.4-.98.65-.98.35-.24-.25Z"],Jo=["M.8 0A.8.8 0 0 1-.8 0 .8.8 0 0 1 .8 0Z","M.46-.8.92 0 .46.8-.46.8-.92 0-.46-.8Z","M0-.98.98 0 0 .98-.98 0Z","M0-.92.88.68-.88.68Z","M-.3-.9.3-.9.3-.3.9-.3.9.3.3.3.3.9-.3.9-.3.3-.9.3-.9-.3-.3-.3Z"],Ko="M-.72-.5A.22.22 0 0 1-.5-.72H.5A.22.22 0 0 1 .72-.5V.5A.22.22 0 0 1 .5.72H-.5A.22.22 0 0 1-.72.5Z",Ce={plain:-1,down:20,dot:21,shadow:22,place:23,halo:24,point:31,taskOpen:25,taskAwarded:26,taskStarted:27,taskDone:28,taskLost:29,taskCancelled:30};function Ru(i,t,e){return i%Tp.length*4+(t?2:0)+(e?1:0)}function Pu(i){return 32+Math.min(i,100)}function Ep(i){return Pu(i)+100}var Iu=Cu;function uy(){let i=document.createElement("canvas");i.width=i.height=Tl*Cu;let t=i.getContext("2d"),e=(c,h)=>{t.save(),t.translate((c%Cu+.5)*Tl,(Math.floor(c/Cu)+.5)*Tl),t.scale(.4*Tl,.4*Tl),t.lineJoin=t.lineCap="round",h(),t.restore()},n=(c,h=!1)=>{t.fillStyle=h?"#0f0":"#f00",t.fill(c)},s=(c,h,u=!1)=>{t.strokeStyle=u?"#0f0":"#f00",t.lineWidth=h,t.stroke(c)};for(let c=0;c<Tp.length;c++)[Jo[c],Tp[c]].forEach((h,u)=>{let d=new Path2D(h);e(Ru(c,u===1,!0),()=>{s(d,.4,!0),n(d)}),e(Ru(c,u===1,!1),()=>{s(d,.4,!0),n(d,!0),t.clip(d),s(d,.52)})});let r=new Path2D(Jo[0]),o=new Path2D("M-.36-.36.36.36M.36-.36-.36.36");e(Ce.down,()=>{s(r,.5,!0),n(r),s(o,.26,!0)}),e(Ce.dot,()=>n(r)),e(Ce.halo,()=>s(r,.16)),e(Ce.shadow,()=>{let c=t.createRadialGradient(0,0,0,0,0,1);c.addColorStop(0,"#f00"),c.addColorStop(1,"transparent"),t.fillStyle=c,t.fillRect(-1,-1,2,2)}),e(Ce.place,()=>{let c=new Path2D("M-.8.75V-.2L0-.85.8-.2V.75Z");s(c,.35,!0),n(c),n(new Path2D("M-.25.75V.1H.25V.75Z"),!0)}),e(Ce.point,()=>{s(r,.3),n(new Path2D("M.25 0A.25.25 0 0 1-.25 0 .25.25 0 0 1 .25 0Z"))}),DA(e,n,s);let a=(c,h)=>{t.scale(.1,.1),t.font=`700 ${h}px system-ui, sans-serif`,t.textAlign="center",t.fillText(c>99?"99+":String(c),0,.36*h)};for(let c=1;c<=100;c++)e(Pu(c),()=>{s(r,.4,!0),n(r),t.fillStyle="#0f0",a(c,c<10?13:c>99?8:11)}),e(Ep(c),()=>{t.fillStyle="#f00",a(c,c<10?16:c>99?10:14)});let l=new Tr(i);return l.colorSpace=xi,l.premultiplyAlpha=!0,l.flipY=!1,l.minFilter=$o,l.magFilter=hn,l}function DA(i,t,e){let n=new Path2D(Ko),s=()=>{e(n,.45,!0),t(n,!0),e(n,.2)};i(Ce.taskOpen,s),i(Ce.taskAwarded,()=>{s(),t(new Path2D("M-.72.6V0H.72V.6Z"))}),i(Ce.taskStarted,()=>{s(),t(n)}),i(Ce.taskDone,()=>{e(n,.45,!0),t(n),e(new Path2D("M-.38.02-.1.32.4-.3"),.22,!0)}),i(Ce.taskLost,()=>{e(n,.45,!0),t(n),e(new Path2D("M-.32-.32.32.32M.32-.32-.32.32"),.22,!0)}),i(Ce.taskCancelled,()=>{s(),e(new Path2D("M-.35 0H.35"),.2)})}var F3=Array.from({length:49},(i,t)=>[Math.cos(t*hy/48),Math.sin(t*hy/48)]),NA={"agent-busy":[Jo[0],!1,""],"agent-idle":[Jo[0],!0,""],"agent-up":[Jo[0],!1,""],"agent-down":[Jo[0],!1,"M-.36-.36.36.36M.36-.36-.36.36"],"task-open":[Ko,!0,""],"task-awarded":[Ko,!0,"M-.5.3H.5"],"task-started":[Ko,!1,""],"task-done":[Ko,!1,"M-.38.02-.1.32.4-.3"],"task-lost":[Ko,!1,"M-.32-.32.32.32M.32-.32-.32.32"]};function dy(i){let[t,e,n]=NA[i],s="http://www.w3.org/2000/svg",r=document.createElementNS(s,"svg");r.setAttribute("viewBox","-1 -1 2 2"),r.ariaHidden="true";let o=(a,l)=>{let c=document.createElementNS(s,"path");c.setAttribute("d",a),c.setAttribute("class",l),r.append(c)};return o(t,e?"hollow":""),n!==""&&o(n,e?"hollow wide":"detail"),r}function Fr(i){let t=i.match(/[\d.]+/g).slice(0,3).map(Number);return i.startsWith("color")?t:[t[0]/255,t[1]/255,t[2]/255]}function Cp(i,t,e,n){return new Jn({glslVersion:vl,uniforms:{...i,...t},vertexShader:`uniform mat4 matrix; uniform vec2 extent; uniform float pixel; ${e}`,fragmentShader:`out vec4 result; ${n}`,depthTest:!1,depthWrite:!1,transparent:!0,side:jn,blending:Dh,blendSrc:Nh,blendDst:ul})}var El=class{constructor(t,e){this.layout=t;this.perItem=e;this.geometry.boundingSphere=new Ls}layout;perItem;geometry=new Sn;capacity=0;array(t){return this.geometry.getAttribute(t).array}reserve(t){if(t<=this.capacity)return;let e=this.capacity===0?null:this.geometry.attributes;this.geometry.dispose(),this.capacity=Math.ceil(t*1.5)+64;let n=this.capacity*this.perItem;for(let[s,[r,o]]of Object.entries(this.layout)){let a=o?new Uint8Array(n*r):new Float32Array(n*r);e!==null&&a.set(e[s].array);let l=new Yn(a,r,o);l.setUsage(ip),this.geometry.setAttribute(s,l)}if(this.perItem===4){let s=new Uint32Array(this.capacity*6);for(let r=0;r<this.capacity;r++)s.set([4*r,4*r+1,4*r+2,4*r+2,4*r+1,4*r+3],6*r);this.geometry.setIndex(new Yn(s,1))}}send(t){this.geometry.setDrawRange(0,this.perItem===4?6*t:t);for(let[e,[n]]of Object.entries(this.layout)){let s=this.geometry.getAttribute(e);s!==void 0&&t>0&&(s.clearUpdateRanges(),s.addUpdateRange(0,t*this.perItem*n),s.needsUpdate=!0)}}},Lu=class{object;count=0;buffers=new El({position:[3,!1],direction:[3,!1],look:[4,!1],tint:[4,!0]},1);constructor(t,e,n){this.buffers.reserve(64),this.object=new Ha(this.buffers.geometry,Cp(t,{glyphs:e,depth:n},`
      in vec3 direction; in vec4 look; in vec4 tint;
      uniform float depth;
      out vec2 turn; out vec2 cell; out vec4 colour; out float pixels;
      void main() {
        vec4 here = matrix * vec4(position, 1.0);
        turn = vec2(0.0, 1.0);
        float reach = length(direction);
        if (reach > 0.0) {
          // The nose points to where the agent will be on the screen, whatever the camera.
          float step = (depth > 0.0 ? 0.01 * here.w : 1.0) / reach;
          vec4 there = here + step * (matrix * vec4(direction, 0.0));
          vec2 way = (there.xy / there.w - here.xy / here.w) * extent;
          turn = length(way) > 1e-5 ? normalize(way) : turn;
        }

        float size = look.y * pixel * (depth > 0.0 ? clamp(depth / here.w, 0.5, 2.0) : 1.0);
        here.xy += here.w * look.zw * pixel / extent;
        gl_Position = here;
        gl_PointSize = pixels = size;
        cell = look.x < 0.0 ? vec2(-1.0) : vec2(mod(look.x, ${Iu}.0), floor(look.x / ${Iu}.0));
        colour = tint;
      }`,`
      uniform sampler2D glyphs; uniform vec3 paper;
      in vec2 turn; in vec2 cell; in vec4 colour; in float pixels;
      void main() {
        vec2 at = vec2(gl_PointCoord.x - 0.5, 0.5 - gl_PointCoord.y);
        vec2 turned = vec2(at.x * turn.y - at.y * turn.x, -dot(at, turn));
        if (cell.x < 0.0) {
          // A plain triangle, without a texture: twice as fast where there are thousands.
          float outside = max(0.928 * abs(turned.x) - 0.371 * (turned.y + 0.42), turned.y - 0.36);
          result = colour.a * clamp(0.5 - outside * pixels, 0.0, 1.0) * vec4(colour.rgb, 1.0);
          return;
        }

        if (max(abs(turned.x), abs(turned.y)) > 0.49) discard;
        vec4 sign = texture(glyphs, (cell + turned + 0.5) / ${Iu}.0);
        result = colour.a * vec4(sign.r * colour.rgb + sign.g * paper, sign.r + sign.g);
      }`)),this.object.frustumCulled=!1}clear(){this.count=0}add(t,e,n,s,r,o,a=1,l=0,c=0,h,u=0){let d=this.count++;this.buffers.reserve(this.count);let f=this.buffers.array("position"),p=this.buffers.array("direction"),y=this.buffers.array("look"),m=this.buffers.array("tint");f[3*d]=t,f[3*d+1]=e,f[3*d+2]=n,p[3*d]=h?.[u]??0,p[3*d+1]=h?.[u+1]??0,p[3*d+2]=h?.[u+2]??0,y[4*d]=s,y[4*d+1]=r,y[4*d+2]=l,y[4*d+3]=c,m[4*d]=o[0]*255,m[4*d+1]=o[1]*255,m[4*d+2]=o[2]*255,m[4*d+3]=a*255}send(){this.buffers.send(this.count)}},Or=class{object;count=0;buffers=new El({position:[3,!1],to:[3,!1],tint:[4,!0],look:[4,!1]},4);constructor(t){this.buffers.reserve(64),this.object=new kn(this.buffers.geometry,Cp(t,{},`
      in vec3 to; in vec4 tint; in vec4 look;
      out vec4 colour; out vec3 line;
      void main() {
        vec4 a = matrix * vec4(position, 1.0);
        vec4 b = matrix * vec4(to, 1.0);
        const float near = 0.001;
        if (a.w < near && b.w < near) {
          gl_Position = vec4(2.0, 2.0, 2.0, 1.0);
          return;
        }

        if (a.w < near) a = mix(a, b, (near - a.w) / (b.w - a.w));
        if (b.w < near) b = mix(b, a, (near - b.w) / (a.w - b.w));
        vec2 way = (b.xy / b.w - a.xy / a.w) * extent;
        float span = length(way);
        vec2 along = span > 1e-4 ? way / span : vec2(1.0, 0.0);
        bool isEnd = (gl_VertexID & 2) != 0;
        float side = (gl_VertexID & 1) != 0 ? 1.0 : -1.0;
        float reach = 0.5 * look.z * pixel + 1.0;
        vec4 here = isEnd ? b : a;
        here.xy += here.w * (side * reach * vec2(-along.y, along.x)) / extent;
        gl_Position = here;
        colour = vec4(tint.rgb, isEnd ? look.y : look.x);
        line = vec3(side * reach, 0.5 * look.z * pixel, look.w > 0.0 ? (isEnd ? span : 0.0) / (look.w * pixel) : 0.0);
      }`,`
      in vec4 colour; in vec3 line;
      void main() {
        float cover = clamp(line.y + 0.5 - abs(line.x), 0.0, 1.0) * min(1.0, 2.0 * line.y + 0.2);
        if (fract(line.z) > 0.5) discard;
        result = colour.a * cover * vec4(colour.rgb, 1.0);
      }`)),this.object.frustumCulled=!1}clear(){this.count=0}add(t,e,n,s,r,o,a,l,c=1,h=c,u=0){let d=this.count++;this.buffers.reserve(this.count);let f=this.buffers.array("position"),p=this.buffers.array("to"),y=this.buffers.array("tint"),m=this.buffers.array("look");for(let g=4*d;g<4*d+4;g++)f[3*g]=t,f[3*g+1]=e,f[3*g+2]=n,p[3*g]=s,p[3*g+1]=r,p[3*g+2]=o,y[4*g]=a[0]*255,y[4*g+1]=a[1]*255,y[4*g+2]=a[2]*255,m[4*g]=c,m[4*g+1]=h,m[4*g+2]=l,m[4*g+3]=u}send(){this.buffers.send(this.count)}},kr=18,Nr=250,Ap=42,Ur=4,fy='500 11.5px system-ui, -apple-system, "Segoe UI", Roboto, "Liberation Sans", sans-serif',Du=class{object;buffers=new El({position:[3,!1],place:[2,!1],tint:[4,!0]},4);canvas=document.createElement("canvas");context=this.canvas.getContext("2d",{willReadFrequently:!0});slots=new Map;widths=new Map;texture;scale=Math.min(devicePixelRatio,2);count=0;constructor(t){this.canvas.width=Nr*Ur*this.scale,this.canvas.height=kr*Ap*this.scale,this.texture=new Tr(this.canvas),this.texture.colorSpace=xi,this.texture.premultiplyAlpha=!0,this.texture.flipY=!1,this.texture.generateMipmaps=!1,this.texture.minFilter=this.texture.magFilter=hn,this.buffers.reserve(64),this.object=new kn(this.buffers.geometry,Cp(t,{names:{value:this.texture}},`
      in vec2 place; in vec4 tint;
      out vec2 at; out vec4 colour;
      void main() {
        gl_Position = vec4(position.x * pixel / extent.x - 1.0, 1.0 - position.y * pixel / extent.y, 0.0, 1.0);
        at = place;
        colour = tint;
      }`,`
      uniform sampler2D names; uniform vec3 paper;
      in vec2 at; in vec4 colour;
      void main() {
        vec4 sign = texture(names, at);
        result = colour.a * vec4(sign.r * colour.rgb + sign.g * paper, sign.r + sign.g);
      }`)),this.object.frustumCulled=!1}clear(){this.count=0}measure(t){let e=this.widths.get(t);return e===void 0&&(this.context.font=fy,e=Math.ceil(Math.min(this.context.measureText(t).width+6,Nr)),this.widths.set(t,e)),e}add(t,e,n,s,r=1){let o=this.measure(t),a=this.slot(t),l=this.count++;this.buffers.reserve(this.count);let c=this.buffers.array("position"),h=this.buffers.array("place"),u=this.buffers.array("tint"),d=Math.round(e*this.scale)/this.scale,f=Math.round(n*this.scale)/this.scale,p=a%Ur,y=Math.floor(a/Ur);for(let m=0;m<4;m++){let g=4*l+m,v=(m&1)*o,E=(m>>1)*kr;c.set([d+v,f+E,0],3*g),h[2*g]=(p*Nr+v)/(Nr*Ur),h[2*g+1]=(y*kr+E)/(kr*Ap),u.set([s[0]*255,s[1]*255,s[2]*255,r*255],4*g)}}send(){this.buffers.send(this.count)}dispose(){this.buffers.geometry.dispose(),this.texture.dispose()}slot(t){let e=this.slots.get(t);if(e!==void 0)return this.slots.delete(t),this.slots.set(t,e),e;let n=this.slots.size;if(n>=Ap*Ur){let[a,l]=this.slots.entries().next().value;this.slots.delete(a),n=l}let{context:s,scale:r}=this;s.setTransform(r,0,0,r,n%Ur*Nr*r,Math.floor(n/Ur)*kr*r),s.clearRect(0,0,Nr,kr),s.font=fy,s.lineJoin="round",s.lineWidth=3.5,s.strokeStyle="#0f0";let o=t;for(;s.measureText(o).width>Nr-6;)o=`${o.slice(0,-2)}\u2026`;return s.strokeText(o,3,13),s.fillStyle="#f00",s.fillText(o,3,13),this.slots.set(t,n),this.texture.needsUpdate=!0,n}},jo=kr;var py=48,my=52,UA=60,gy=new B(-.28,-.8,.55).normalize(),kA=3,OA=.12;function _y(i){let t={min:new B(1/0,1/0,1/0),max:new B(-1/0,-1/0,-1/0)};for(let{header:e}of i)t.min.min(new B(...e.box.min)),t.max.max(new B(...e.box.max));return t}var Nu=class{target=new B;object=new Gi;mode="world";depth={value:0};stretch=1;elasticity=1;width=1;height=1;start(t){let e=t.space==="volume";this.object=e?new qn(38):new Gi,this.target.set(0,0,0),this.object.position.copy(e?gy:new B(0,0,1)),this.object.up.set(0,e?0:1,e?1:0),this.depth.value=0,this.mode="world",this.elasticity=t.space!=="graph"?1:t.column("edge.from").length>0?3:1.5}resize(t,e){let{object:n}=this;if([this.width,this.height]=[t,e],n instanceof Gi){let s=t/2/this.stretch;[n.left,n.right,n.bottom,n.top]=[-s,s,-e/2,e/2],[n.near,n.far]=[-1e7,1e7]}else n.aspect=t/e;n.updateProjectionMatrix()}get scale(){let{object:t}=this;return t instanceof Gi?t.zoom:this.height/(2*Math.tan(t.fov*Math.PI/360)*t.position.distanceTo(this.target))}fit(t,e,n=1){let{object:s,target:r}=this;if(s instanceof Gi){let[o,a]=[Math.max(this.width-2*UA,50),Math.max(this.height-py-my,50)],[l,c]=[o/Math.max(e.x,1e-6),a/Math.max(e.y,1e-6)],h=Math.min(Math.max(l/c,1),this.elasticity);h!==this.stretch&&(this.stretch=h,this.resize(this.width,this.height));let u=Math.min(l/h,c);s.zoom*=(u/s.zoom)**n,r.lerp(new B(t.x,t.y+(py-my)/2/s.zoom,0),n),s.position.set(r.x,r.y,1e6)}else{let o=this.mode==="world"?gy.clone():s.position.clone().sub(r).normalize(),a=s.position.distanceTo(r),l=this.distanceFor(s,o,e);r.lerp(t,n),s.position.copy(r).addScaledVector(o,a+n*(l-a)),s.lookAt(r),this.depth.value=l,[s.near,s.far]=[l/1e3,l*100]}s.updateProjectionMatrix()}follow(t,e,n,s){let r=xy(t,e);if(r!==null){let o=r.max.clone().sub(r.min).multiplyScalar(1.25).max(n);this.fit(r.min.add(r.max).multiplyScalar(.5),o,1-Math.exp(-kA*s))}}nudge(t,e,n){let{object:s,target:r}=this;if(this.mode="free",s instanceof Gi){let o=new B(t/this.stretch,e,0).multiplyScalar(60/s.zoom);s.position.add(o),r.add(o),s.zoom*=n}else{let o=s.position.clone().sub(r).applyAxisAngle(s.up,t*.12).divideScalar(n);s.position.copy(r).add(o),s.position.z+=e*o.length()*.1,s.lookAt(r)}s.updateProjectionMatrix()}distanceFor(t,e,n){let s=new B().crossVectors(t.up,e).normalize(),r=new B().crossVectors(e,s),o=.88*Math.tan(t.fov*Math.PI/360),a=1e-6;for(let l=0;l<8;l++){let c=new B((l&1)-.5,(l>>1&1)-.5,(l>>2)-.5).multiply(n),h=Math.abs(c.dot(s))/t.aspect;a=Math.max(a,c.dot(e)+Math.max(Math.abs(c.dot(r)),h)/o)}return a}};function yy(i){let{run:{header:t},size:e}=i,n=[.15,.35,.55,.75,.95].map(s=>{i.moveTo(s*t.end);let r=xy([i],null);return r===null?1:(r.max.x-r.min.x)*(r.max.y-r.min.y)/Math.max(e[0]*e[1],1e-9)});return Math.max(...n)<OA}function xy(i,t){let e={min:new B(1/0,1/0,1/0),max:new B(-1/0,-1/0,-1/0)},n=new B;for(let{positions:s,status:r,moves:o}of i)for(let a=0;a<r.length;a++)(t===null?o[a]&&r[a]<2:a===t)&&(n.fromArray(s,3*a),Number.isNaN(n.x)||(e.min.min(n),e.max.max(n),e.min.z=0));return e.min.x<=e.max.x?e:null}var Uu=class{constructor(t,e){this.run=t;let{width:n,height:s}=t.header.density,r=()=>{let l=new Fo(new Uint8Array(n*s),n,s,fl);return l.minFilter=l.magFilter=hn,l.unpackAlignment=1,l};this.frames=[r(),r()];let[o,a]=t.size;this.mesh=new kn(new Ns(o,a),new Jn({uniforms:{first:{value:this.frames[0]},second:{value:this.frames[1]},part:{value:0},tint:{value:[0,0,0]},strong:{value:[0,0,0]}},vertexShader:`varying vec2 at;
        void main() { at = uv; gl_Position = projectionMatrix * modelViewMatrix * vec4(position, 1.0); }`,fragmentShader:`uniform sampler2D first; uniform sampler2D second; uniform float part;
        uniform vec3 tint; uniform vec3 strong; varying vec2 at;
        void main() {
          float many = sqrt(mix(texture2D(first, at).r, texture2D(second, at).r, part));
          gl_FragColor = vec4(mix(tint, strong, smoothstep(0.4, 1.0, many)), min(1.0, 1.2 * many));
        }`,transparent:!0,depthTest:!1,depthWrite:!1})),this.mesh.renderOrder=.5,e.add(this.mesh)}run;mesh;frames;shown=-1;update(t){let e=this.run.column("density.time"),{width:n,height:s}=this.run.header.density,r=t/this.run.header.tick,o=Math.max(Qe(e,0,e.length,r),0),a=Math.min(o+1,e.length-1);if(o!==this.shown&&e.length>0){this.shown=o;let h=this.run.column("density.cells");[o,a].forEach((u,d)=>{let f=this.frames[d];f.image.data.set(h.subarray(u*n*s,(u+1)*n*s)),f.needsUpdate=!0})}let{uniforms:l}=this.mesh.material,c=e[a]-e[o];l.part.value=c>0?Math.min(Math.max((r-e[o])/c,0),1):0,l.tint.value=Fr(ge("--accent")),l.strong.value=Fr(ge("--orange"))}dispose(){this.frames.forEach(t=>t.dispose()),this.mesh.geometry.dispose(),this.mesh.material.dispose()}};var FA={announced:"open",reannounced:"open",awarded:"awarded",started:"started",completed:"done",failed:"lost",expired:"lost",cancelled:"cancelled"};function Rp(i){return i.taskCount>0||i.column("status.value").includes(1)}var ku=class{constructor(t,e){this.run=t;let{header:n}=t,s=Math.max(t.column("path.first").length-1,0);this.middle=e.middle.toArray(),this.size=e.size.toArray(),this.positions=new Float32Array(3*t.agentCount),this.directions=new Float32Array(3*t.agentCount),this.status=new Uint8Array(s),this.held=new Uint16Array(s),this.lights=new Uint32Array(t.hasLights?s:0),this.isWork=Rp(t),this.moves=Array.from({length:s},(r,o)=>{let[a,l]=t.rows("path",o);return t.space!=="graph"&&l-a>1}),this.taskPositions=this.placeTasks(),this.placedTasks=n.tasks.map((r,o)=>o).filter(r=>!Number.isNaN(this.taskPositions[3*r])),this.taskStates=n.tasks.map(()=>"future"),this.taskAgents=new Int32Array(t.taskCount),this.changeStates=n.changeKinds.map(r=>FA[r]??"open"),this.wrecked=new Float64Array(s).fill(1/0);for(let{time:r,kind:o,agent:a}of ns(t))a>=0&&a<s&&(o==="crash"||o==="recovery")&&(this.wrecked[a]=o==="crash"?r:1/0)}run;positions;directions;status;held;lights;taskPositions;placedTasks;taskStates;taskAgents;isWork;moves;middle;size;wrecked;changeStates;moveTo(t){let{run:e,positions:n,middle:s,status:r}=this;e.positionsAt(t,n,this.directions),e.statusesAt(t,r,this.held),this.lights.forEach((c,h)=>{this.lights[h]=e.lightAt(h,t)});for(let c=0;c<r.length;c++){for(let h=0;h<3;h++)n[3*c+h]-=s[h];r[c]===3&&t>=this.wrecked[c]&&(r[c]=2)}let o=e.column("change.time"),a=e.column("change.kind"),l=e.column("change.agent");for(let c=0;c<this.taskStates.length;c++){let[h,u]=e.rows("change",c),d=Qe(o,h,u,t/e.header.tick);this.taskStates[c]=d<h?"future":this.changeStates[a[d]],this.taskAgents[c]=d<h?-1:l[d]}}lift(t){for(let e=1;e<this.positions.length;e+=3)this.positions[e]+=t}placeOf(t,e){return[0,1,2].map(n=>{let s=this.run.column(`${t}.${"xyz"[n]}`);return s.length===0?0:this.run.place(s[e],n)-this.middle[n]})}placeTasks(){let t=new Float32Array(3*this.run.taskCount).fill(NaN);return this.run.column("task.placed").forEach((e,n)=>{e===1&&t.set(this.placeOf("task",n),3*n)}),t}};var BA=[1,0,2],zA=["open","awarded","started","done","lost"],GA=6,VA=3,Ou=class{constructor(t,e,n){this.session=e;this.run=n;t.append(this.legend,this.lines,this.scale,this.hint,this.behind);let s=Rp(e.runs[n]);for(let r of BA){let o=r===1?"busy":r===2?"down":s?"idle":"up";this.counts.set(r,this.addCount(`agent-${o}`,o))}for(let r of zA)this.counts.set(r,this.addCount(`task-${r}`,r))}session;run;counts=new Map;legend=hs(null,"div","legend");lines=hs(null,"div","lines");scale=hs(null,"div","scale");hint=hs(null,"div","hint");letter=hs(this.legend,"b","letter");behind=hs(null,"div","behind");shown="";update(t,e,n){this.updateCounts(t),this.updateLines(t,e),this.updateHint(t,e),Al(this.letter,this.session.runs.length>1?In[this.run]:"");let{end:s,run:r}=t.run.header,o=r.state==="running"&&e.time>s;Al(this.behind,o?`Simulated up to ${Ke(s,1,this.session.clock)} so far`:""),this.scale.hidden=n===null,n!==null&&(Al(this.scale,n.text),this.scale.style.width=`${Math.round(n.pixels)}px`)}addCount(t,e){let n=hs(this.legend,"span",t);n.append(dy(t));let s=hs(n,"b","");return n.append(` ${e}`),s}updateCounts({run:t,world:e}){let n=[t.agentCount-e.status.length,0,0,0];for(let r of e.status)n[r]++;let s={};for(let r of e.taskStates)s[r]=(s[r]??0)+1;for(let[r,o]of this.counts){let a=typeof r=="string",l=a?s[r]??0:n[r],c=a?e.taskStates.length===0:!e.isWork&&r===1;Al(o,ai(l))&&o.parentElement.classList.toggle("none",l===0),o.parentElement.hidden=c}}updateLines({run:t},e){let n=ns(t),s=e.time-GA*e.speed,r=[];for(let a=WA(n,e.time);a>=0&&n[a].time>s;a--){let l=n[a],c=r.find(h=>l.task>=0&&h.mark.kind===l.kind&&(h.mark.time-l.time<.1*e.speed||l.kind==="late"));c!==void 0?c.count++:r.length<VA&&r.push({mark:l,count:1})}let o=r.map(({mark:a,count:l})=>`${a.time}${a.kind}${a.agent}x${l}`).join();o!==this.shown&&(this.shown=o,this.lines.replaceChildren(...r.map(({mark:a,count:l})=>this.makeLine(t,a,l))))}makeLine(t,e,n){let s=hs(null,"button",e.kind);return s.type="button",hs(s,"time","").textContent=Ke(e.time,t.header.planned/1e3,this.session.clock),s.append(` ${_c(t,e,n)}`),s.addEventListener("click",()=>this.session.select(e.task>=0?{run:this.run,kind:"task",index:e.task}:{run:this.run,kind:"agent",index:e.agent})),s}updateHint(t,e){let n=e.hovered,s=n===null?null:t.locate(n,e);if(this.hint.hidden=s===null,n!==null&&s!==null){Al(this.hint,HA(t,n));let r=Math.min(s.x+16,e.width-this.hint.offsetWidth-8);this.hint.style.transform=`translate(${Math.round(r)}px, ${Math.round(s.y+12)}px)`}}};function HA({run:i,world:t},{kind:e,index:n}){let{header:s}=i;if(e==="task"){let l=t.taskStates[n];return`${s.tasks[n]} \xB7 ${l==="future"?"not yet announced":l}`}let r=s.squads[i.column("squad")[n]??-1],o=["idle","busy","down","gone"][t.status[n]],a=t.held[n];return[s.agents[n]??`agent ${n+1}`,s.squads.length>1?r:"",t.isWork||o!=="idle"?o:"",a>0?`${a} ${a===1?"task":"tasks"}`:""].filter(l=>l).join(" \xB7 ")}function WA(i,t){let[e,n]=[0,i.length];for(;e<n;){let s=e+n>>1;[e,n]=i[s].time<=t?[s+1,n]:[e,s]}return e-1}function hs(i,t,e){let n=document.createElement(t);return n.className=e,i?.append(n),n}var vy=new WeakMap;function Al(i,t){let e=vy.get(i)!==t;return e&&(i.textContent=t,vy.set(i,t)),e}function Sy(i,t=!1){let e=i[0].index!==null,n=new Set(Object.keys(i[0].attributes)),s=new Set(Object.keys(i[0].morphAttributes)),r={},o={},a=i[0].morphTargetsRelative,l=new Sn;l.morphTargetsRelative=a;let c=0;for(let h=0;h<i.length;++h){let u=i[h],d=0,f=0;if(e!==(u.index!==null))return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". All geometries must have compatible attributes; make sure index attribute exists among all geometries, or in none of them."),null;for(let p in u.attributes){if(!n.has(p))return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+'. All geometries must have compatible attributes; make sure "'+p+'" attribute exists among all geometries, or in none of them.'),null;r[p]===void 0&&(r[p]=[]),r[p].push(u.attributes[p]),d++}if(d!==n.size)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". Make sure all geometries have the same number of attributes."),null;if(a!==u.morphTargetsRelative)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". .morphTargetsRelative must be consistent throughout all geometries."),null;for(let p in u.morphAttributes){if(!s.has(p))return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+".  .morphAttributes must be consistent throughout all geometries."),null;if(u.morphAttributes[p].length!==i[0].morphAttributes[p].length)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+'. All geometries must have the same number of morph targets for the "'+p+'" morph attribute.'),null;o[p]===void 0&&(o[p]=[]),o[p].push(u.morphAttributes[p]),f++}if(f!==s.size)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". Make sure all geometries have the same number of morph attributes."),null;if(t){let p;if(e)p=u.index.count;else if(u.attributes.position!==void 0)p=u.attributes.position.count;else return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed with geometry at index "+h+". The geometry must have either an index or a position attribute"),null;l.addGroup(c,p,h),c+=p}}if(e){let h=0,u=[];for(let d=0;d<i.length;++d){let f=i[d].index;for(let p=0;p<f.count;++p)u.push(f.getX(p)+h);h+=i[d].attributes.position.count}l.setIndex(u)}for(let h in r){let u=by(r[h]);if(!u)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed while trying to merge the "+h+" attribute."),null;l.setAttribute(h,u)}for(let h in o){let u=o[h][0].length;if(u!==0){l.morphAttributes=l.morphAttributes||{},l.morphAttributes[h]=[];for(let d=0;d<u;++d){let f=[];for(let y=0;y<o[h].length;++y)f.push(o[h][y][d]);let p=by(f);if(!p)return console.error("THREE.BufferGeometryUtils: .mergeGeometries() failed while trying to merge the "+h+" morphAttribute."),null;l.morphAttributes[h].push(p)}}}return l}function by(i){let t,e,n,s=-1,r=0;for(let c=0;c<i.length;++c){let h=i[c];if(t===void 0&&(t=h.array.constructor),t!==h.array.constructor)return console.error("THREE.BufferGeometryUtils: .mergeAttributes() failed. BufferAttribute.array must be of consistent array types across matching attributes."),null;if(e===void 0&&(e=h.itemSize),e!==h.itemSize)return console.error("THREE.BufferGeometryUtils: .mergeAttributes() failed. BufferAttribute.itemSize must be consistent across matching attributes."),null;if(n===void 0&&(n=h.normalized),n!==h.normalized)return console.error("THREE.BufferGeometryUtils: .mergeAttributes() failed. BufferAttribute.normalized must be consistent across matching attributes."),null;if(s===-1&&(s=h.gpuType),s!==h.gpuType)return console.error("THREE.BufferGeometryUtils: .mergeAttributes() failed. BufferAttribute.gpuType must be consistent across matching attributes."),null;r+=h.count*e}let o=new t(r),a=new Yn(o,e,n),l=0;for(let c=0;c<i.length;++c){let h=i[c];if(h.isInterleavedBufferAttribute){let u=l/e;for(let d=0,f=h.count;d<f;d++)for(let p=0;p<e;p++){let y=h.getComponent(d,p);a.setComponent(d+u,p,y)}}else o.set(h.array,l);l+=h.count*e}return s!==void 0&&(a.gpuType=s),a}var Fu=class{fills=[];edges=[];constructor(t,e,n,s){for(let r of[!1,!0]){let o=t.filter(c=>c.isObstacle===r).map(c=>XA(c,e,n));if(o.length===0)continue;let a=new Oo({transparent:!0,opacity:r?.16:.05,depthTest:!1,depthWrite:!1,side:jn}),l=new kn(Sy(o.map(c=>c.index?c.toNonIndexed():c)),a);l.renderOrder=-1,s.add(l),this.fills.push({mesh:l,isObstacle:r});for(let c of o){let h=new Za(c,12);this.edges.push({places:h.getAttribute("position").array,isObstacle:r}),h.dispose(),c.dispose()}}}draw(t,e){for(let{mesh:n}of this.fills)n.material.color.setRGB(...e);for(let{places:n,isObstacle:s}of this.edges)for(let r=0;r<n.length;r+=6)t.add(n[r],n[r+1],n[r+2],n[r+3],n[r+4],n[r+5],e,1.2,s?.8:.4)}dispose(){this.fills.forEach(({mesh:t})=>t.geometry.dispose())}};function XA({form:i,low:t,high:e,corners:n},s,r){let[o,a,l]=[e[0]-t[0],e[1]-t[1],e[2]-t[2]];if(n){let h=new Er(n.map(([d,f])=>new gt(d-r[0],f-r[1])));return(s||l<=0?new rl(h):new sl(h,{depth:l,bevelEnabled:!1})).translate(0,0,s?0:t[2]-r[2])}return(s?i==="box"?new Ns(1,1):new qa(.5,48):i==="box"?new nr(1,1,1):i==="sphere"?new ol(.5,18,12):new Ya(.5,.5,1,32).rotateX(Math.PI/2)).scale(o,a,s?1:l).translate((t[0]+e[0])/2-r[0],(t[1]+e[1])/2-r[1],s?0:(t[2]+e[2])/2-r[2])}function Cl(i,t,e){let n=i[3*t],s=i[3*t+1],r=i[3*t+2],o=e.matrix.elements,a=o[3]*n+o[7]*s+o[11]*r+o[15];return a>0?{x:(.5+.5*(o[0]*n+o[4]*s+o[8]*r+o[12])/a)*e.width,y:(.5-.5*(o[1]*n+o[5]*s+o[9]*r+o[13])/a)*e.height}:null}function Pp(){let i=t=>Fr(ge(t));return{paper:i("--paper"),ink:i("--ink"),faint:i("--faint"),line:i("--line"),busy:i("--accent"),good:i("--good"),warn:i("--orange"),bad:i("--red"),squads:["--accent","--orange","--green","--pink","--sky","--yellow"].map(i)}}function Rl(i,t){let e=t/i,n=10**Math.floor(Math.log10(e));return[1,2,5,10].map(s=>s*n).find(s=>s>=e)??10*n}var $A=3e3,Bu=class{constructor(t,e,n){this.world=t;let{header:s}=t.run,r=[...s.areas??[],...s.marks.filter(({radius:o})=>o>0).map(qA)];this.areas=new Fu(r,t.run.space!=="volume",t.middle,n),this.strokes=new Or(e)}world;strokes;areas;drawn="";reset(){this.drawn=""}dispose(){this.areas.dispose(),this.strokes.object.geometry.dispose()}update(t,e){let{space:n}=this.world.run,s=t.matrix.elements,r=t.selected?.kind==="task"?t.selected.index:-1,o=n==="map"?[t.scale,s[12],s[13],t.width,t.height]:[],a=[r,...o].join();a!==this.drawn&&(this.drawn=a,this.strokes.clear(),n!=="graph"&&this.drawGrid(t,e),this.areas.draw(this.strokes,e.faint),this.drawPrecedences(r,e),this.strokes.send())}drawGrid(t,{line:e}){let{run:n,middle:s,size:[r,o]}=this.world,a=t.matrix.elements,l=n.space==="map",c=l?Rl(t.scale,50):Rl(12/Math.max(r,o,1e-6),1),h=l?[t.width/t.scale/2,t.height/t.scale/2]:[r/2,o/2],u=l?[-a[12]*h[0],-a[13]*h[1]]:[0,0];for(let[d,f]of[[0,1],[1,0]]){let[p,y]=[u[f]-h[f],u[f]+h[f]],m=Math.ceil((u[d]-h[d]+s[d])/c-1e-6),g=Math.floor((u[d]+h[d]+s[d])/c+1e-6);for(let v=m;v<=g;v++){let E=v*c-s[d],[b,C,A,_]=d===0?[E,p,E,y]:[p,E,y,E];this.strokes.add(b,C,0,A,_,0,e,1,v%5===0?.8:.35)}}}drawPrecedences(t,e){let n=this.world.run.column("edge.from"),s=this.world.run.column("edge.to"),r=this.world.taskPositions,o=n.length>$A?1:12,a=n.length>400?.2:.45;for(let l=0;l<n.length;l++){let c=n[l]===t||s[l]===t,[h,u]=[3*n[l],3*s[l]];if(Number.isNaN(r[h]+r[u]))continue;let d=f=>{let p=o===1?f:f*f*(3-2*f);return[r[h]+f*(r[u]-r[h]),r[h+1]+p*(r[u+1]-r[h+1]),r[h+2]]};for(let f=0;f<o;f++)this.strokes.add(...d(f/o),...d((f+1)/o),c?e.busy:e.faint,c?2.2:1.2,c?1:a)}}};function qA({name:i,at:t,radius:e}){let n=t.map(r=>r-e),s=t.map(r=>r+e);return{name:i,form:"sphere",low:n,high:s,isObstacle:!0}}var Pl=70,My=400,us=6,YA=28,wy=34,Ty=1,Il=100,zu=class{constructor(t,e,n){this.world=t;this.names=e;let{marks:s,areas:r=[]}=t.run.header;this.shown=n?.shown??this.shown,this.marks=[...s,...r].map(({name:a})=>a);let o=[...s.map(({at:a})=>a),...r.map(({form:a,low:l,high:c,corners:h})=>[...h?.find(([,u])=>u===c[1])??[a==="box"?l[0]:(l[0]+c[0])/2,c[1]],t.run.space==="volume"?c[2]:0])];this.markPositions=Float32Array.from(o.flatMap(a=>a.map((l,c)=>l-t.middle[c])))}world;names;marks;markPositions;shown=new Map;covered=new Uint8Array(0);columns=0;tries=0;rows=0;update(t,e,n){let{world:s}=this,{space:r,header:{agents:o}}=s.run,a=this.shown;this.shown=new Map,this.names.clear();let l=this.coverSigns(t,n),c=Math.min(Pl,Math.max(Pl*Pl/Math.max(l,1),12)),h=(f,p,y=!1)=>{(y||this.shown.size<c)&&this.place(f,t,n,p,y,a.get(`${f.kind} ${f.index}`))};t.selected!==null&&h(t.selected,e.ink,!0);let u=f=>l<=2*Pl||s.taskStates[f]==="started",d=s.status.reduce((f,p)=>f+(p===2?1:0),0);this.tries=0;for(let f=0;f<o.length&&d>0&&this.tries<My;f++)s.status[f]===2&&h({kind:"agent",index:f},e.bad,d<=c);if(this.marks.forEach((f,p)=>h({kind:"mark",index:p},e.faint)),s.run.hasLights&&o.length>Pl){this.names.send();return}for(let f of a.keys()){let[p,y]=f.split(" ");(p==="agent"||p==="task"&&u(Number(y)))&&h({kind:p,index:Number(y)},p==="agent"?e.ink:e.faint)}this.tries=0;for(let f=0;f<o.length&&this.shown.size<c&&this.tries<My;f++)s.status[f]<3&&h({kind:"agent",index:f},e.ink);for(let f of r==="graph"?s.placedTasks:[])this.shown.size<c&&u(f)&&h({kind:"task",index:f},e.faint);this.names.send()}coverSigns(t,e){this.columns=Math.ceil(t.width/us),this.rows=Math.ceil(t.height/us),this.covered.length!==this.columns*this.rows&&(this.covered=new Uint8Array(this.columns*this.rows)),this.covered.fill(0),this.cover(0,0,t.width,YA,Il),this.cover(0,t.height-wy,t.width,wy,Il);let n=0,s=(h,u)=>{let d=Cl(h,u,t);d!==null&&d.x>=0&&d.y>=0&&d.x<=t.width&&d.y<=t.height&&(n++,this.cover(d.x-.35*e,d.y-.35*e,.7*e,.7*e,Ty))},{status:r,positions:o,placedTasks:a,taskPositions:l,run:c}=this.world;return r.forEach((h,u)=>s(o,u)),c.space==="graph"&&a.forEach(h=>s(l,h)),n}place(t,e,n,s,r,o){let{world:a,shown:l}=this,{agents:c,tasks:h}=a.run.header,[u,d]=t.kind==="agent"?[c,a.positions]:t.kind==="task"?[h,a.taskPositions]:[this.marks,this.markPositions],f=`${t.kind} ${t.index}`,p=u[t.index]??"",y=l.has(f)||p===""?null:Cl(d,t.index,e);if(y===null||y.x<0||y.y<0||y.x>e.width||y.y>e.height)return;this.tries++;let m=this.names.measure(p),g=.5*n+1,v=[[y.x+g,y.y-jo/2],[y.x-g-m,y.y-jo/2],[y.x-m/2,y.y+g-2],[y.x-m/2,y.y-g-jo+2]],E=o===void 0?[0,1,2,3]:[o,0,1,2,3];for(let b of E){let[C,A]=v[b],_=r?Il-1:b===o?3*Ty:0;if(this.coverAt(C+2,A+3,m-4,jo-6)<=_){this.cover(C,A+2,m,jo-4,Il),this.names.add(p,C,A,s,r?1:.85),l.set(f,b);return}}}cover(t,e,n,s,r){let o=Math.min(Math.floor((t+n)/us),this.columns-1),a=Math.min(Math.floor((e+s)/us),this.rows-1);for(let l=Math.max(Math.floor(e/us),0);l<=a;l++)for(let c=Math.max(Math.floor(t/us),0);c<=o;c++)this.covered[l*this.columns+c]=r}coverAt(t,e,n,s){let[r,o]=[Math.floor((t+n)/us),Math.floor((e+s)/us)];if(t<0||e<0||r>=this.columns||o>=this.rows)return Il;let a=0;for(let l=Math.floor(e/us);l<=o;l++)for(let c=Math.floor(t/us);c<=r;c++)a+=this.covered[l*this.columns+c];return a}};var Ey=320,ZA=550,Ay=1200,KA=12,JA=220,Cy=36,Ry=40,Py={message:Ey,lost:Ey,award:ZA,crash:Ay,recovery:Ay/2},Gu=class{constructor(t,e){this.run=t;this.pulses=e?.pulses??[],this.last=e?.last??NaN}run;still=matchMedia("(prefers-reduced-motion: reduce)");pulses;last;get isAnimating(){return this.pulses.length>0}update(t,e){this.pulses=this.pulses.filter(({kind:o,start:a})=>t.now-a<Py[o]);let n=e-this.last,s=t.isPlaying?n>0&&n<.5*t.speed:n!==0,r=t.isPlaying?this.last:e-1.5*this.run.header.tick;this.last=e,s&&(this.addFaults(r,e,t.now),this.addMessages(r,e,t.now))}draw(t,e,n,s,r){for(let{kind:o,from:a,to:l,start:c}of this.pulses){let h=Math.min((s-c)/Py[o],1),[u,d,f]=[n[3*l],n[3*l+1],n[3*l+2]];if(o==="crash"||o==="recovery"){let _=this.still.matches?60:24+130*(1-(1-h)**2);e.add(u,d,f,Ce.halo,_,o==="crash"?r.bad:r.good,1-h);continue}let[p,y,m]=[n[3*a],n[3*a+1],n[3*a+2]],g=_=>[p+_*(u-p),y+_*(d-y),m+_*(f-m)],v=o==="lost"?.5:1,E=this.still.matches?v:Math.min(h*1.3,1)*v,b=this.still.matches?0:Math.max(E-.4,0),C=o==="award"?r.warn:o==="lost"?r.bad:r.busy,A=h>.7?(1-h)/.3:1;o==="award"&&(t.add(p,y,m,u,d,f,C,1.5,.4*A),e.add(u,d,f,Ce.halo,18+22*h,C,A*h)),t.add(...g(b),...g(E),C,o==="award"?4:1.6,0,(o==="award"?1:.7)*A)}}addFaults(t,e,n){let{header:s}=this.run,r=this.run.column("moment.time"),o=this.run.column("moment.kind"),a=this.run.column("moment.agent"),l=this.pulses.filter(({kind:h})=>h==="crash"||h==="recovery").length,c=Qe(r,0,r.length,e/s.tick);for(let h=c;h>=0&&r[h]>t/s.tick;h--){let u=s.momentKinds[o[h]];(u==="crash"||u==="recovery")&&a[h]>=0&&l++<KA&&this.pulses.push({kind:u,from:a[h],to:a[h],start:n})}}addMessages(t,e,n){let{header:s}=this.run,r=this.run.column("message.sent"),o=this.run.column("message.received"),a=this.run.column("message.from"),l=this.run.column("message.to"),c=this.run.column("message.kind"),h=s.messageKinds.map(p=>/award|accept/i.test(p)),u=this.pulses.filter(({kind:p})=>p==="award").length,d=this.pulses.filter(({kind:p})=>p==="message"||p==="lost").length,f=Qe(r,0,r.length,e/s.tick);for(let p=f;p>=0&&r[p]>t/s.tick;p--){if(a[p]<0||l[p]<0||a[p]===l[p])continue;let y=g=>g.from===a[p]&&g.to===l[p];if(this.pulses.some(g=>y(g)&&n-g.start<JA))continue;let m=h[c[p]]?"award":o[p]===4294967295?"lost":"message";if((m==="award"?u++<Ry:d++<Cy)&&this.pulses.push({kind:m,from:a[p],to:l[p],start:n}),u>Ry&&d>Cy)return}}};var jA={future:Ce.dot,open:Ce.taskOpen,awarded:Ce.taskAwarded,started:Ce.taskStarted,done:Ce.taskDone,lost:Ce.taskLost,cancelled:Ce.taskCancelled},QA=2.5,Lp=2e3,tC=400,eC=[0,0,0],nC=16,Vu=class{constructor(t,e,{surface:n,glyphs:s,depth:r,names:o},a){this.run=t;this.world=new ku(t,e);let l=this.world.status.length;this.shapes=iC(t,l),this.order=Uint32Array.from({length:l},(c,h)=>h),this.depths=new Float32Array(l),this.ground=new Bu(this.world,n,this.scene),this.lines=new Or(n),this.sprites=new Lu(n,s,r),this.flashes=new Or(n),this.labels=new zu(this.world,o,a?.labels??null),this.pulses=new Gu(t,a?.pulses??null),[this.ground.strokes,this.lines,this.flashes,this.sprites,o].forEach(({object:c},h)=>{c.renderOrder=h,this.scene.add(c)})}run;scene=new za;world;ground;lines;sprites;flashes;labels;pulses;shapes;order;depths;palette=Pp();get isAnimating(){return this.pulses.isAnimating}dispose(){this.ground.dispose(),[this.lines,this.flashes,this.sprites].forEach(({object:t})=>t.geometry.dispose())}readTheme(){this.palette=Pp(),this.ground.reset()}update(t){let{lines:e,sprites:n,flashes:s,palette:r}=this,o=Math.min(t.time,this.run.header.end);this.ground.update(t,r),e.clear(),n.clear(),s.clear();let a=this.sizeFor(t,this.isGraph?40:22);this.isGraph&&this.world.placedTasks.length>0&&this.world.lift(.7*a/t.scale),this.drawLinks(),this.drawTrails(t,o),this.drawHoldings(t),this.drawMarks(),this.drawTasks(t,o),this.drawAgents(t,a),this.pulses.update(t,o),this.pulses.draw(s,n,this.world.positions,t.now,r),e.send(),n.send(),s.send(),this.labels.update(t,r,a)}locate(t,e){return Cl(t.kind==="agent"?this.world.positions:this.world.taskPositions,t.index,e)}pick(t,e,n){let s=null,r=nC,o=(a,l,c)=>{for(let h of l){let u=this.locate({kind:a,index:h},n),d=u===null?1/0:Math.hypot(u.x-t,u.y-e)+c;d<r&&(r=d,s={kind:a,index:h})}};return o("agent",this.order,0),o("task",this.world.placedTasks,2),s}get isGraph(){return this.run.space==="graph"}sizeFor(t,e){let{world:n}=this,[s,r]=n.size,o=n.status.length+(this.isGraph?n.placedTasks.length:0),a=Math.max(s,1e-9)*Math.max(r,1e-9)*t.scale**2*t.stretch;return Math.min(Math.max(.4*Math.sqrt(a/Math.max(o,1)),o>Lp?5.5:9),e)}drawLinks(){let t=this.run.column("link.from"),e=this.run.column("link.to"),{positions:n,status:s}=this.world,{bad:r,line:o}=this.palette,a=t.length>1e3?.3:.8;for(let l=0;l<t.length;l++){let[c,h]=[3*t[l],3*e[l]],u=s[t[l]]>=2||s[e[l]]>=2;this.lines.add(n[c],n[c+1],n[c+2],n[h],n[h+1],n[h+2],u?r:o,1.3,u?.5:a,u?.5:a,u?6:0)}}drawTrails(t,e){let{world:n,palette:s}=this,r=Math.min(QA*t.speed,this.run.header.planned/8);for(let a=0;a<n.status.length&&n.status.length<=Lp;a++)n.moves[a]&&n.status[a]<3&&this.drawPast(a,e-r,e,this.tintOf(a),1.6,0,this.run.hasLights?.25:.55);let{selected:o}=t;o?.kind==="agent"&&n.moves[o.index]&&(this.drawPast(o.index,0,e,s.busy,2,.9,.9),this.drawFuture(o.index,e,s.busy))}drawPast(t,e,n,s,r,o,a){let{run:l,world:c}=this,[h,u]=l.rows("path",t),d=l.column("path.time"),f=Math.max(e/l.header.tick,d[h]),p=n/l.header.tick,y=b=>o+(a-o)*(b-f)/Math.max(p-f,1),m=p,[g,v,E]=c.positions.subarray(3*t,3*t+3);for(let b=Qe(d,h,u,p);b>=h&&m>f;b--){let C=c.placeOf("path",b),A=d[b]<f?(m-f)/(m-d[b]):1,[_,T,O]=[g+A*(C[0]-g),v+A*(C[1]-v),E+A*(C[2]-E)],L=Math.max(d[b],f);this.lines.add(g,v,E,_,T,O,s,r,y(m),y(L)),[g,v,E,m]=[_,T,O,L]}}drawFuture(t,e,n){let[s,r]=this.run.rows("path",t),o=this.run.column("path.time"),[a,l,c]=this.world.positions.subarray(3*t,3*t+3);for(let h=Qe(o,s,r,e/this.run.header.tick)+1;h<r;h++){let u=this.world.placeOf("path",h);this.lines.add(a,l,c,...u,n,1.2,.5,.5,8),[a,l,c]=u}}drawHoldings({selected:t}){let{taskAgents:e,taskPositions:n,positions:s,taskStates:r,placedTasks:o}=this.world;if(t!==null)for(let a of o){let l=e[a];(t.kind==="task"?t.index===a:t.index===l)&&l>=0&&(r[a]==="awarded"||r[a]==="started")&&!Number.isNaN(s[3*l])&&this.lines.add(s[3*l],s[3*l+1],s[3*l+2],n[3*a],n[3*a+1],n[3*a+2],this.palette.warn,1.5,.8,.8,5)}}drawMarks(){let{middle:t}=this.world;for(let{at:e,kind:n,radius:s}of this.run.header.marks)s===0&&this.sprites.add(e[0]-t[0],e[1]-t[1],e[2]-t[2],n==="depot"?Ce.place:Ce.point,n==="depot"?20:14,this.palette.faint)}drawTasks(t,e){let{good:n,faint:s,warn:r,bad:o,busy:a}=this.palette,{taskPositions:l,taskStates:c,placedTasks:h}=this.world,u=this.run.column("task.due"),d=e/this.run.header.tick,f=this.isGraph?this.sizeFor(t,22):13;for(let y of h){let m=c[y],g=3*y;if(m==="future"&&!this.isGraph||this.run.hasLights&&m!=="lost")continue;let v=m==="done"||m==="cancelled",E=!v&&m!=="future"&&u.length>0&&u[y]!==4294967295&&d>u[y],b=m==="lost"||E?o:m==="open"?r:m==="done"?n:m==="future"||m==="cancelled"?s:a,C=m==="future"||v&&!this.isGraph;this.sprites.add(l[g],l[g+1],l[g+2],jA[m],C?.65*f:f,b,C?.5:1)}let p=t.selected?.kind==="task"?3*t.selected.index:NaN;Number.isNaN(l[p]??NaN)||this.sprites.add(l[p],l[p+1],l[p+2],Ce.halo,2*f,this.palette.ink)}tintOf(t){let e=this.world.status[t],{bad:n,busy:s,faint:r,squads:o}=this.palette,a=this.world.lights[t];return e===2?n:e===3||a===0?r:a!==void 0?[(a>>16)/255,(a>>8&255)/255,(a&255)/255]:this.world.isWork?e===1?s:r:o[this.shapes[t]%o.length]}drawAgents(t,e){let{sprites:n,palette:s}=this,r=this.world.positions;this.run.space==="volume"&&(this.sortByDepth(t),this.drawHeights(e));for(let a of this.order)Number.isNaN(r[3*a])||this.drawAgent(a,e);let o=[[t.hovered,.5],[t.selected,1]];for(let[a,l]of o)if(a?.kind==="agent"){let c=3*a.index;n.add(r[c],r[c+1],r[c+2],Ce.halo,1.4*e+22,s.ink,l)}}drawAgent(t,e){let{sprites:n,palette:s}=this,{positions:r,status:o,isWork:a,moves:l,directions:c}=this.world,h=3*t,u=o[t];if(u>=2){let y=u===2;n.add(r[h],r[h+1],r[h+2],y?Ce.down:Ce.dot,y?Math.max(1.15*e,16):.5*e,this.tintOf(t),y?1:.4);return}if(this.run.hasLights){this.drawLight(t,e);return}let d=u===1||!a,f=o.length>Lp?Ce.plain:Ru(this.shapes[t],l[t],d);n.add(r[h],r[h+1],r[h+2],f,e,this.tintOf(t),1,0,0,l[t]?c:void 0,h);let p=this.world.held[t];if(p>0&&e>=26&&!l[t]){let y=d?s.paper:s.ink,m=this.shapes[t]%5===3?-.11*e:0;n.add(r[h],r[h+1],r[h+2],Ep(p),.62*e,y,1,0,m)}else p>1&&e>17&&n.add(r[h],r[h+1],r[h+2],Pu(p),16,s.ink,1,.45*e,.45*e)}drawLight(t,e){let{positions:n,lights:s}=this.world,[r,o,a]=[n[3*t],n[3*t+1],n[3*t+2]],l=this.tintOf(t);s[t]!==0&&(this.sprites.add(r,o,a,Ce.shadow,2.2*e,l,.7),this.sprites.add(r,o,a,Ce.dot,e+2,eC,.6)),this.sprites.add(r,o,a,Ce.dot,s[t]===0?.6*e:e,l)}sortByDepth(t){let e=t.matrix.elements,n=this.world.positions,{depths:s}=this;for(let r=0;r<s.length;r++)s[r]=e[3]*n[3*r]+e[7]*n[3*r+1]+e[11]*n[3*r+2];this.order.sort((r,o)=>s[o]-s[r])}drawHeights(t){let{positions:e,status:n}=this.world,{ink:s,faint:r}=this.palette;for(let o=0;o<n.length;o++){let a=3*o;n[o]<3&&!Number.isNaN(e[a])&&(this.sprites.add(e[a],e[a+1],0,Ce.shadow,.6*t,s,.3),n.length<=tC&&!this.run.hasLights&&this.lines.add(e[a],e[a+1],0,e[a],e[a+1],e[a+2],r,1,.1,.35))}}};function iC(i,t){let e=i.column("squad");if(i.header.squads.length>1||i.header.agents.length===0)return Uint8Array.from({length:t},(r,o)=>e[o]??0);let n=new Map,s=i.header.agents.map(r=>{let o=r.replace(/[-_ ]?\d+$/,"");return n.set(o,n.get(o)??n.size),n.get(o)});return n.size>Math.min(t/2,8)?new Uint8Array(t):Uint8Array.from(s)}Me.enabled=!1;var Hu=class{constructor(t){this.session=t;if(this.renderer===null){this.element.append("This browser has no WebGL, which draws the world. Everything else works.");return}this.element.prepend(this.renderer.domElement),this.renderer.autoClear=!1,this.renderer.domElement.addEventListener("webglcontextrestored",()=>this.redraw()),this.followButton.addEventListener("click",()=>this.toggleFollow()),document.getElementById("whole").addEventListener("click",()=>this.fit())}session;element=document.getElementById("world");frames=0;renderer=sC();surface={matrix:{value:new We},extent:{value:new gt},pixel:{value:1},paper:{value:[0,0,0]}};glyphs={value:uy()};camera=new Nu;middle=new B;size=new B;followButton=document.getElementById("follow");panes=[];shape="";hovered=null;frame=0;lastDraw=0;update(t){this.renderer!==null&&(t.has("runs")&&this.setRuns(this.session.runs),(t.has("runs")||t.has("layout"))&&this.resize(),this.draw())}fit(){this.camera.mode="world",this.redraw()}toggleFollow(){this.camera.mode=this.camera.mode==="agents"?"free":"agents",this.redraw()}nudge(t,e,n){this.camera.nudge(t,e,n),this.redraw()}get paneSize(){return{width:Math.max(this.element.clientWidth/Math.max(this.panes.length,1),1),height:Math.max(this.element.clientHeight,1)}}redraw(){this.renderer!==null&&(this.frame||=requestAnimationFrame(()=>this.draw()))}setRuns(t){if(t.length===0)return;let e=t.map(o=>`${o.header.run.id}-${o.space}`).join(),n=e.split(",")[0]!==this.shape.split(",")[0],s=this.measure(t);if(n&&this.camera.start(t[0]),e===this.shape){this.panes.forEach((o,a)=>{if(s||o.picture.run!==t[a]){let{picture:l,density:c}=o;Object.assign(o,this.paint(t[a],o.names,l)),l.dispose(),c?.dispose()}});return}this.shape=e,this.panes.forEach(o=>{o.controls.dispose(),o.names.dispose(),o.picture.dispose(),o.density?.dispose(),o.element.remove()}),this.panes=t.map((o,a)=>this.addPane(o,a));let r=this.panes[0]?.picture.world;n&&r!==void 0&&yy(r)&&(this.camera.mode="agents")}measure(t){let{min:e,max:n}=_y(t),s=new B((e.x+n.x)/2,(e.y+n.y)/2,e.z),r=this.middle.clone().sub(s);return this.size.copy(n).sub(e),this.middle.copy(s),this.camera.target.add(r),this.camera.object.position.add(r),r.length()>0}addPane(t,e){let n=this.session.runs[0].space==="volume",s=document.createElement("div");s.className="pane",s.tabIndex=0,s.role="application",s.ariaLabel=`World of ${t.header.run.name}`,this.element.append(s);let r=new Au(this.camera.object,s);r.target=this.camera.target,r.enableRotate=n,r.screenSpacePanning=!n,r.zoomToCursor=!0,r.zoomSpeed=1.6,r.maxPolarAngle=Math.PI*.49,r.mouseButtons={LEFT:n?_i.ROTATE:_i.PAN,MIDDLE:_i.DOLLY,RIGHT:_i.PAN},r.touches={ONE:n?Ai.ROTATE:Ai.PAN,TWO:Ai.DOLLY_PAN},r.addEventListener("change",()=>this.redraw()),r.addEventListener("start",()=>{this.camera.mode="free"});let o=new Du(this.surface),a=new Ou(s,this.session,e),l={element:s,controls:r,hud:a,names:o,...this.paint(t,o,null)};return this.listenTo(l,e),l}paint(t,e,n){let s={middle:this.middle,size:this.size},r={surface:this.surface,glyphs:this.glyphs,depth:this.camera.depth,names:e},o=new Vu(t,s,r,n);return{picture:o,density:t.header.density===null?null:new Uu(t,o.scene)}}listenTo(t,e){let{element:n}=t,s=null,r=o=>{let a=n.getBoundingClientRect();return t.picture.pick(o.clientX-a.left,o.clientY-a.top,this.viewOf(e))};n.addEventListener("pointerdown",o=>{s=o}),n.addEventListener("pointerup",o=>{if(s!==null&&Math.hypot(o.clientX-s.clientX,o.clientY-s.clientY)<4){let a=o.button===0?r(o):null;this.session.select(a===null?null:{run:e,...a})}s=null}),n.addEventListener("pointermove",o=>{let a=o.buttons===0?r(o):null;(a?.kind!==this.hovered?.item.kind||a?.index!==this.hovered?.item.index)&&(this.hovered=a===null?null:{run:e,item:a},n.classList.toggle("over",a!==null),this.redraw())}),n.addEventListener("pointerleave",()=>{this.hovered=null,this.redraw()}),n.addEventListener("dblclick",()=>this.fit())}resize(){let{width:t,height:e}=this.paneSize,n=this.renderer,s=Math.min(devicePixelRatio,2);n.setPixelRatio(s),n.setSize(this.element.clientWidth,this.element.clientHeight),this.surface.pixel.value=s,this.surface.extent.value.set(t*s/2,e*s/2),this.surface.paper.value=[...Fr(ge("--paper"))],this.camera.resize(t,e),this.panes.forEach((r,o)=>{r.element.style.left=`${o*t}px`,r.element.style.width=`${t}px`,r.picture.readTheme()})}viewOf(t){let{session:e}=this,{object:n}=this.camera;return n.updateMatrixWorld(),this.surface.matrix.value.multiplyMatrices(n.projectionMatrix,n.matrixWorldInverse),{matrix:this.surface.matrix.value,...this.paneSize,scale:this.camera.scale,stretch:this.camera.stretch,time:e.time,speed:e.speed,isPlaying:e.isPlaying,now:performance.now(),selected:this.selectedIn(t),hovered:this.hovered?.run===t?this.hovered.item:null}}selectedIn(t){let{selection:e,runs:n}=this.session;if(e===null||e.run===t)return e;let s=e.kind==="agent"?"agents":"tasks",r=n[e.run]?.header[s][e.index],o=n[t].header[s][e.index]===r?e.index:n[t].header[s].indexOf(r??"");return o<0?null:{kind:e.kind,index:o}}draw(){cancelAnimationFrame(this.frame),this.frame=0,this.frames++;let{session:t}=this,e=this.renderer,{width:n,height:s}=this.paneSize;e.setScissorTest(!1),e.setClearColor(rC.fromArray(this.surface.paper.value)),e.clear(),this.panes.forEach(({picture:r})=>r.world.moveTo(Math.min(t.time,r.run.header.end))),this.aim(),this.panes.forEach(({picture:r,density:o,hud:a},l)=>{let c=this.viewOf(l);r.update(c),o?.update(c.time),e.setViewport(l*n,0,n,s),e.setScissor(l*n,0,n,s),e.setScissorTest(!0),e.render(r.scene,this.camera.object),a.update(r,c,r.run.space==="map"?oC(c.scale):null)}),this.panes.some(({picture:r})=>r.isAnimating)&&!t.isPlaying&&this.redraw()}aim(){let{camera:t,session:e}=this,n=performance.now(),s=e.isPlaying?(n-this.lastDraw)/1e3:1/0;if(this.lastDraw=n,t.mode==="world")t.fit(new B(0,0,this.size.z/2),this.size);else if(t.mode==="agents"){let r=this.selectedIn(0),o=r?.kind==="agent",a=this.size.clone().multiplyScalar(o?.3:.1);t.follow(this.panes.map(({picture:l})=>l.world),o?r.index:null,a,s)}this.followButton.ariaPressed=String(t.mode==="agents")}};function sC(){try{return new Mu({antialias:!1,alpha:!1})}catch{return null}}var rC=new Ae;function oC(i){let t=Rl(i,60);if(t<.01)return null;let e=t>=1e3?`${ai(t/1e3)} km`:`${ai(t)} m`;return{pixels:t*i,text:e}}var aC={running:"begun",completed:"ended",failed:"failed",interrupted:"been interrupted"},Qo=i=>document.getElementById(i),yn=new Hl(nm());kg(()=>yn.changed("layout"));var Up=new Hu(yn),kp=new Sc(yn),Ll=new Wl(o0(yn),Qo("actions"),()=>yn.changed("layout")),Wu=new Fl(yn,()=>Ll.current,i=>Ll.show(i)),lC=new Xl(yn,kp,Up),Dp=Qo("notice"),Np="",Dl=i=>{Dp.textContent=i||Np,Dp.classList.toggle("bad",i===""),i!==""&&setTimeout(()=>Dp.textContent===i&&Dl(""),6e3)},Iy=!0,cC=new $l(yn,{tell(i){i.join(" ")!==Np&&(Np=i.join(" "),Dl(""))},opened(){if(yn.setSpeed(kp.sensibleSpeed),yn.isLive?yn.follow():yn.seek(0),Iy){Iy=!1;let i=yn.runs[0];Ll.show(i.taskCount>0||Un(i).from.length>0?"gantt":"curves"),Wu.apply()}},ended(i){let{run:t}=i.header,e=yn.runs.length>1?`Run ${In[yn.runs.indexOf(i)]}`:"The run";Dl(`${e} has ${aC[t.state]}${t.endReason&&`: ${t.endReason}`}.`)}});yn.listen(i=>{i.has("runs")&&(cC.update(),a0(yn)),Up.update(i),kp.update(i),Ll.update(i),Wu.update()});Qo("theme").addEventListener("click",Og);Qo("help").addEventListener("click",()=>lC.show());Qo("copy").addEventListener("click",()=>{let i=Wu.write();navigator.clipboard.writeText(i).then(()=>Dl("The link to this view is copied."),()=>Dl("The address above leads to this view."))});new ResizeObserver(()=>yn.changed("layout")).observe(Qo("world"));Wu.open();yn.wanted.length===0&&Ll.show("runs");Object.assign(window,{taskswarm:{session:yn,get frames(){return Up.frames}}});})();
